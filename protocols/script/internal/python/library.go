package python

import (
	"maps"
	"slices"
)

// library lists the members of each module that a program can import. The
// evaluator provides them.
var library = map[string]string{
	"__future__": `absolute_import annotations division generator_stop print_function unicode_literals with_statement`,

	"abc": `ABC ABCMeta abstractmethod`,

	"bisect": `bisect bisect_left bisect_right insort insort_left insort_right`,

	"collections": `Counter OrderedDict abc defaultdict deque namedtuple`,

	"collections.abc": abstractClasses + ` Set`,

	"contextlib": `contextmanager suppress`,

	"copy": `copy deepcopy`,

	"dataclasses": `FrozenInstanceError InitVar KW_ONLY MISSING asdict astuple dataclass field fields is_dataclass replace`,

	"enum": `Enum IntEnum StrEnum auto unique`,

	"functools": `cached_property total_ordering wraps cmp_to_key partial reduce`,

	"heapq": `heapify heappop heappush heappushpop heapreplace merge nlargest nsmallest`,

	"itertools": `accumulate chain combinations combinations_with_replacement compress count cycle dropwhile filterfalse groupby
		islice pairwise permutations product repeat starmap takewhile zip_longest`,

	"json": `JSONDecodeError dumps loads`,

	"logging": `CRITICAL DEBUG ERROR Formatter INFO Logger NOTSET NullHandler StreamHandler WARN WARNING basicConfig critical debug
		disable error exception getLogger info log warn warning`,

	"math": `ceil comb copysign e exp fabs factorial floor fmod fsum gcd inf isclose isfinite isinf isnan isqrt lcm log log10 log2
		nan perm pi pow prod sqrt tau trunc`,

	"operator": `add and_ attrgetter contains eq floordiv ge getitem gt is_ is_not itemgetter le lt methodcaller mod mul ne neg not_ or_ pow
		sub truediv truth xor`,

	"statistics": `StatisticsError fmean mean median median_high median_low mode`,

	"string": `ascii_letters ascii_lowercase ascii_uppercase digits hexdigits octdigits printable punctuation whitespace`,

	"sys": `maxsize stderr stdout`,

	"types": `SimpleNamespace`,

	"typing": abstractClasses + ` AbstractSet Annotated Any AnyStr ClassVar Concatenate Counter DefaultDict Deque Dict Final
		FrozenSet List Literal LiteralString Never NewType NoReturn NotRequired Optional OrderedDict ParamSpec Required Self Set
		TYPE_CHECKING Text Tuple Type TypeAlias TypeGuard TypeVar Union Unpack assert_never assert_type cast final no_type_check
		overload override Generic NamedTuple Protocol TypedDict runtime_checkable`,

	"random": `Random SystemRandom choice choices expovariate gauss getrandbits normalvariate randint random randrange sample seed shuffle uniform`,
}

const abstractClasses = `Callable Collection Container Generator Hashable ItemsView Iterable Iterator KeysView Mapping
	MutableMapping MutableSequence MutableSet Reversible Sequence Sized ValuesView`

var members = func() map[string]map[string]bool {
	sets := map[string]map[string]bool{}
	for module, names := range library {
		sets[module] = wordSet(names)
	}
	return sets
}()

// Modules returns the names of the modules that a program can import, sorted.
func Modules() []string { return slices.Sorted(maps.Keys(library)) }

// Members returns the names in a module, sorted.
func Members(module string) []string { return slices.Sorted(maps.Keys(members[module])) }

const (
	noClock   = "to wait or to time out, call set_timer() and continue in its timer_ method; to order events, use a counter"
	noThreads = "a handler runs alone, so it needs no lock or thread; for background work, call set_timer()"
	noNetwork = "use send() for messages, and an on_ method to receive them"
	noIDs     = "for a unique ID, combine self.id with a counter that is listed in durable"
	noCache   = "remove the decorator; to remember results, keep a dict in self"
	noHashes  = "use hash(), which is the same on every node and in every run"
)

// unsupportedModules has advice for the modules and members that the library lacks.
var unsupportedModules = map[string]string{
	"time": noClock, "datetime": noClock, "sched": noClock, "signal": noClock,
	"threading": noThreads, "multiprocessing": noThreads, "concurrent": noThreads, "_thread": noThreads,
	"socket": noNetwork, "socketserver": noNetwork, "select": noNetwork, "http": noNetwork, "urllib": noNetwork,
	"requests": noNetwork, "grpc": noNetwork, "xmlrpc": noNetwork,
	"os": noFiles, "pathlib": noFiles, "io": noFiles, "shelve": noFiles, "sqlite3": noFiles, "tempfile": noFiles,
	"uuid": noIDs, "secrets": noIDs,
	"hashlib": noHashes, "zlib": noHashes,
	"asyncio": noWaiting + "; for a delay, call set_timer()",
	"queue":   "use collections.deque, or heapq for a priority queue; a handler runs alone and needs no lock",
	"pickle":  "send() copies values, and the fields listed in durable survive a crash, so nothing needs to be serialized",
	"re":      "use the methods of strings, such as split(), partition() and startswith()",
	"pprint":  "use print()", "traceback": "print() the exception", "warnings": "use print()",
	"functools.cache": noCache, "functools.lru_cache": noCache,
	"itertools.tee": "make a list of the elements with list()",
	"json.dump":     noFiles, "json.load": noFiles, "logging.FileHandler": "remove it; messages go to the narration",
	"sys.exit": "use return to leave a handler",
}
