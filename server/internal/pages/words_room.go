package pages

// DoorWords are those of the way into a room.
type DoorWords struct {
	Title, Description, Lede string
	TheRoom                  string // before its code
	Room                     string // {code}
	Of                       string // {code}: the title of a room's own page
	Another, Next, Join      string
	Code, CodeHelp, NoCode   string
	Nickname, NicknameHelp   string
	Watch, WatchAbout        string
	Recovery, RecoveryFile   string
	Teach                    string
	WithoutScript            string
	JoinAt, With             string // round the address: "Join at … with"
	Picture                  string // {address}: what the QR picture leads to
	NoWay, NoWayAbout        string
	Near                     string // of an address that is found in its own network alone
	OtherWays, Link          string
	Letters                  map[string]string // how a letter of a code is said
}

// TeachWords are those of the page for teachers.
type TeachWords struct {
	Title, Description               string
	AddressesHere, NoAddress         string
	Plan, PlanAbout                  string
	Minutes                          string // {from} {to}
	TheClass, YouPress, OpensRoom    string
	YouAsk, Right, ToReach           string
	Stages                           []Stage
	Plans, PlansAbout                string // a class on each lesson
	PlanOf, PlanOfAbout              string // {lesson}
	Foretells, TriesHeading, Tries   string // what the class does; {ask}
	PlanBegins                       string
	VotesThenSees                    string // what it does where no single run shows the answer
	PressInvite, PressNext           string
	PressVote, PressReveal, PressTry []string
	Incident                         string // {number}
	OnCall                           string // what the class does
	PressIncident                    []string
	RolesHeading, PlaysRoles         string // the stage at tables, and what the class does there
	PressRoles                       []string
	RolesTry                         string
	HomeHow                          string
}
