package interp

import (
	"math/big"
	"sort"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// A randomStream is a random.Random. With a seed it gives CPython's numbers.
// Without one it has no state, and draws from the host.
type randomStream struct {
	opaque
	seed    value    // nil if there is none
	used    int      // outputs of the twister
	twister *twister // nil until the first draw
	frozen  bool
	reset   bool // the program has called seed, perhaps without one
}

func (r *randomStream) Type() string   { return "Random" }
func (r *randomStream) String() string { return "<random.Random object>" }

func (r *randomStream) Freeze() { r.frozen = true }

func (r *randomStream) class() *libraryClass { return randomClass }

func (r *randomStream) Reduce() Reduction {
	reduction := Reduction{Kind: "Random", Name: "Random", Shape: shapeCall}
	if r.seeded() {
		reduction.Parts = []value{r.seed, starlark.MakeInt(r.used)}
	}
	return reduction
}

func (r *randomStream) fill(i *Interpreter, from Reduction) {
	if len(from.Parts) > 0 {
		r.seed, r.used = from.Parts[0], i.size(from.Parts[1])
	}
}

func (r *randomStream) seeded() bool { return r.seed != nil }

func (i *Interpreter) reseed(r *randomStream, seed value) {
	if r.frozen {
		i.fail(frozenText)
	}
	*r = randomStream{reset: true}
	if f, ok := seed.(starlark.Float); ok && !isFinite(float64(f)) {
		i.abort("ValueError: the seed must be finite")
	}
	if given(seed) {
		seed = Plain(seed)
		if r.seed = seed; !isNumber(seed) && !is[starlark.String](seed) {
			i.abort("TypeError: the seed must be None, an int, a float or a str, not '%s'", TypeName(seed))
		}
	}
}

// drawBits is the width of the widest draw from the host.
const drawBits = 53

func (i *Interpreter) drawFromHost(n uint64) uint64 {
	i.charge(4)
	if n == 1 {
		return 0
	}
	if i.draw == nil {
		i.fail("there is no source of randomness here; use random.Random(seed)")
	}
	x, err := i.draw(n)
	i.check(err)
	return x
}

func (i *Interpreter) randomWord(r *randomStream) uint32 {
	if r.frozen {
		i.fail("a global Random with a seed cannot advance, because globals are constants; %s", seedAdvice)
	}
	if i.charge(1); r.twister == nil {
		r.twister = i.newTwister(r.seed, r.used)
	}
	r.used++
	return r.twister.next()
}

func (i *Interpreter) randomFloat(r *randomStream) float64 {
	if r.seeded() {
		high := uint64(i.randomWord(r) >> 5)
		return float64(high<<26|uint64(i.randomWord(r)>>6)) / (1 << drawBits)
	}
	return float64(i.drawFromHost(1<<drawBits)) / (1 << drawBits)
}

func (i *Interpreter) randomBits(r *randomStream, bits int) *big.Int {
	z, width := new(big.Int), drawBits
	if r.seeded() {
		width = 32
	}
	for low := 0; low < bits; low += width {
		i.charge(bigUnits)
		part, n := new(big.Int), min(width, bits-low)
		if r.seeded() {
			part.SetUint64(uint64(i.randomWord(r) >> (width - n)))
		} else {
			part.SetUint64(i.drawFromHost(1 << n))
		}
		z.Or(z, part.Lsh(part, uint(low)))
	}
	return z
}

// randomBelow returns one of the n > 0 integers from 0.
func (i *Interpreter) randomBelow(r *randomStream, n starlark.Int) starlark.Int {
	if small, ok := n.Uint64(); ok && small <= 1<<drawBits && !r.seeded() {
		return starlark.MakeUint64(i.drawFromHost(small))
	}
	limit := n.BigInt()
	if !r.seeded() { // the extra bits make the bias negligible, and a search cannot get stuck in retries
		return starlark.MakeBigInt(i.randomBits(r, limit.BitLen()+drawBits)).Mod(n)
	}
	for {
		if z := i.randomBits(r, limit.BitLen()); z.Cmp(limit) < 0 {
			return starlark.MakeBigInt(z)
		}
	}
}

func (i *Interpreter) randomIndex(r *randomStream, n int) int {
	index, _ := i.randomBelow(r, starlark.MakeInt(n)).Int64()
	return int(index)
}

func (i *Interpreter) randomInRange(r *randomStream, start, stop, step starlark.Int) value {
	if step.Sign() == 0 {
		i.valueError("zero step for randrange()")
	}
	width := stop.Sub(start)
	n := width.Add(step).Sub(starlark.MakeInt(step.Sign())).Div(step)
	if n.Sign() <= 0 {
		i.valueError("empty range for randrange() (%s, %s, %s)", start, stop, width)
	}
	return i.bounded(start.Add(step.Mul(i.randomBelow(r, i.bounded(n)))))
}

// randomNormal returns a standard normal variate, by Kinderman and Monahan's method.
func (i *Interpreter) randomNormal(r *randomStream) float64 {
	if !r.seeded() { // one draw, because a search would try each outcome of each retry
		r = &randomStream{seed: starlark.MakeUint64(i.drawFromHost(1 << drawBits))}
	}
	const scale = 1.7155277699214135 // 4 exp(-1/2) / sqrt(2)
	for {
		u := i.randomFloat(r)
		v := 1 - i.randomFloat(r)
		if z := scale * (u - 0.5) / v; z*z/4 <= -i.logarithm(big.NewFloat(v), 0) {
			return z
		}
	}
}

// population returns the length of a sequence to draw from.
func (i *Interpreter) population(sequence value) int {
	if is[*starlark.Set](sequence) {
		i.typeError("'set' object is not subscriptable; draw from sorted() of it")
	}
	n, _ := i.integer(functions["len"].run(i, arguments{sequence})).Int64()
	return int(n)
}

func (i *Interpreter) sample(r *randomStream, population value, k int) value {
	if is[*starlark.Set](population) || is[*starlark.Dict](population) {
		i.typeError("Population must be a sequence.  For dicts or sets, use sorted(d).")
	}
	n := i.population(population)
	if k < 0 || k > n {
		i.valueError("Sample larger than population or is negative")
	}
	// CPython switches methods at this size. Draws from the host are never retried.
	poolMax := 21
	if k > 5 {
		table := 4
		for table/3 < k {
			table *= 4
		}
		poolMax += table
	}
	i.charge(product(k, entryUnits))
	out, moved := make([]value, k), map[int]int{}
	at := func(index int) int {
		if other, ok := moved[index]; ok {
			return other
		}
		return index
	}
	for m := range out {
		var chosen int
		if n <= poolMax || !r.seeded() {
			index := i.randomIndex(r, n-m)
			chosen, moved[index] = at(index), at(n-m-1)
		} else {
			for chosen = i.randomIndex(r, n); moved[chosen] != 0; {
				chosen = i.randomIndex(r, n)
			}
			moved[chosen] = 1
		}
		out[m] = i.item(population, starlark.MakeInt(chosen))
	}
	return starlark.NewList(out)
}

func (i *Interpreter) choices(r *randomStream, population, weights, cumulative value, k int) value {
	n := i.population(population)
	var sums []float64
	if given(weights) || given(cumulative) {
		source, total := cumulative, 0.0
		if given(weights) {
			if source = weights; given(cumulative) {
				i.typeError("Cannot specify both weights and cumulative weights")
			}
		}
		for _, weight := range i.elements(source) {
			if !given(weights) {
				total = 0
			}
			total += i.float(weight)
			sums = append(sums, total)
		}
		if len(sums) != n {
			i.valueError("The number of weights does not match the population")
		} else if !(total > 0 && isFinite(total)) {
			i.valueError("Total of weights must be greater than zero")
		}
	}
	i.charge(product(max(k, 0), 4))
	out := make([]value, max(k, 0))
	for m := range out {
		index := 0
		switch {
		case sums != nil:
			x := i.randomFloat(r) * sums[n-1]
			index = sort.Search(n-1, func(n int) bool { return x < sums[n] })
		case r.seeded():
			index = int(i.randomFloat(r) * float64(n))
		case n > 0:
			index = i.randomIndex(r, n)
		}
		out[m] = i.item(population, starlark.MakeInt(index))
	}
	return starlark.NewList(out)
}

var randomClass = &libraryClass{module: "random", name: "Random", methods: definitions{}}

// The module random. Each method of a stream is also a function, for the stream
// that lasts until the end of the step.
func init() {
	m, zero, one := library("random"), starlark.MakeInt(0), starlark.MakeInt(1)
	method := func(name, params string, run func(i *Interpreter, r *randomStream, a arguments) value) {
		m.define(name+" "+params, func(i *Interpreter, a arguments) value {
			if name != "seed" {
				i.checkSeeding()
			}
			return run(i, &i.random, a)
		})
		randomClass.methods.define(name+" self "+params, func(i *Interpreter, a arguments) value {
			var rest arguments
			copy(rest[:], a[1:])
			return run(i, a[0].(*randomStream), rest)
		})
	}
	rebuilders["Random"] = func(*Interpreter, Reduction) value { return &randomStream{} }
	randomClass.construct("x?", func(i *Interpreter, a arguments) value {
		r := &randomStream{}
		i.reseed(r, a[0])
		return r
	})
	m.define("SystemRandom x?", func(*Interpreter, arguments) value { return &randomStream{} })
	method("seed", "a?", func(i *Interpreter, r *randomStream, a arguments) value {
		i.reseed(r, a[0])
		return starlark.None
	})
	method("random", "", func(i *Interpreter, r *randomStream, a arguments) value { return starlark.Float(i.randomFloat(r)) })
	method("uniform", "a b", func(i *Interpreter, r *randomStream, a arguments) value {
		width := i.binary(syntax.MINUS, a[1], a[0])
		return i.binary(syntax.PLUS, a[0], i.binary(syntax.STAR, width, starlark.Float(i.randomFloat(r))))
	})
	method("expovariate", "lambd", func(i *Interpreter, r *randomStream, a arguments) value {
		return i.binary(syntax.SLASH, starlark.Float(-i.logarithm(big.NewFloat(1-i.randomFloat(r)), 0)), a[0])
	})
	for _, name := range []string{"normalvariate", "gauss"} { // CPython's gauss has another method, with the same distribution
		method(name, "mu? sigma?", func(i *Interpreter, r *randomStream, a arguments) value {
			return i.binary(syntax.PLUS, or(a[0], zero), i.binary(syntax.STAR, starlark.Float(i.randomNormal(r)), or(a[1], one)))
		})
	}
	method("getrandbits", "k", func(i *Interpreter, r *randomStream, a arguments) value {
		bits := i.size(a[0])
		if i.checkBits(bits); bits < 0 {
			i.valueError("number of bits must be non-negative")
		}
		return starlark.MakeBigInt(i.randomBits(r, bits))
	})
	method("randrange", "start stop? step?", func(i *Interpreter, r *randomStream, a arguments) value {
		if !given(a[1]) {
			a[0], a[1] = zero, a[0]
		}
		return i.randomInRange(r, i.whole(a[0]), i.whole(a[1]), i.whole(or(a[2], one)))
	})
	method("randint", "a b", func(i *Interpreter, r *randomStream, a arguments) value {
		return i.randomInRange(r, i.whole(a[0]), i.whole(a[1]).Add(one), one)
	})
	method("choice", "seq", func(i *Interpreter, r *randomStream, a arguments) value {
		n := i.population(a[0])
		if n == 0 {
			i.fail("IndexError: Cannot choose from an empty sequence")
		}
		return i.item(a[0], starlark.MakeInt(i.randomIndex(r, n)))
	})
	method("choices", "population weights? cum_weights? k?", func(i *Interpreter, r *randomStream, a arguments) value {
		return i.choices(r, a[0], a[1], a[2], i.size(or(a[3], one)))
	})
	method("sample", "population k", func(i *Interpreter, r *randomStream, a arguments) value {
		return i.sample(r, a[0], i.size(a[1]))
	})
	method("shuffle", "x", func(i *Interpreter, r *randomStream, a arguments) value {
		for n := i.population(a[0]) - 1; n > 0; n-- {
			here, there := starlark.MakeInt(n), starlark.MakeInt(i.randomIndex(r, n+1))
			x, y := i.item(a[0], here), i.item(a[0], there)
			i.setItem(a[0], here, y)
			i.setItem(a[0], there, x)
		}
		return starlark.None
	})
}

// whole returns a bound of randrange, which Python 3.11 also accepts as a float.
func (i *Interpreter) whole(v value) starlark.Int {
	if !is[starlark.Float](v) {
		return i.integer(v)
	}
	n := i.truncate(v)
	if !i.equal(n, v, 0) {
		i.valueError("non-integer argument for randrange(); use random.uniform() for floats")
	}
	return n
}
