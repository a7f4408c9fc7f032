package value

// A Shape says how an Object's parts are laid out, how it is printed and what it equals.
type Shape byte

// The shapes.
const (
	Named       Shape = iota // a class or a function, printed as its name
	Record                   // Entry(term=1): a part for each field
	NamedTuple               // a Record that equals the tuple of its parts
	Member                   // Phase.IDLE: the one field is the member's name, and the one part its value
	MixedMember              // a Member that equals its value, as in (str, Enum) and IntEnum
	Call                     // ValueError('x')
	Sequence                 // deque([1, 2])
	Mapping                  // Counter({'a': 1}): keys and values alternate; it equals the dict
	FrozenSet                // frozenset({1, 2}); it equals the set
)
