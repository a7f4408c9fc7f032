package interp

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"

	"quorumlab/protocols/script/internal/python"
)

const (
	lackingOfNumbers  = "as_integer_ratio conjugate imag real "
	lackingOfIntegers = lackingOfNumbers + "denominator from_bytes numerator to_bytes"
	containerMethods  = "__contains__ __getitem__ __iter__ __len__"
	// No value of a basic type has these in Python.
	absentSpecials = "__call__ __dataclass_fields__ __dict__ __enter__ __match_args__ __name__ __next__ __slots__"
)

// lacking has, for each basic type, the ordinary attributes that Python has and we may not.
var lacking = map[string]string{
	"NoneType": "", "list": "", "tuple": "", "dict": "", "set": "", "frozenset": "", "range": "start step stop",
	"bool": lackingOfIntegers, "int": lackingOfIntegers, "float": lackingOfNumbers + "fromhex hex",
	"str": "encode expandtabs format_map isidentifier maketrans translate",
}

// pythonHas reports whether x is of a basic type, and whether Python may then have an attribute that it lacks here.
func pythonHas(x value, name string) (basic, has bool) {
	names, basic := lacking[TypeName(x)]
	in := func(words string) bool { return slices.Contains(strings.Fields(words), name) }
	if !basic || classOf(x) != nil {
		return false, false
	}
	isContainer := x != starlark.None && !isNumber(x)
	return true, in(names) || python.IsSpecial(name) && !in(absentSpecials) && (isContainer || !in(containerMethods))
}
