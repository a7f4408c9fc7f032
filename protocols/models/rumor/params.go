package rumor

// Params are the settings of a cluster line.
type Params struct {
	Way      string `help:"push: infective sites send the rumor; pull: all sites ask for it; push-pull: both" alias:"mode" oneof:"push pull push-pull" fixed:"only sites that start in a pull mode contact others before they have the rumor"`
	K        int    `help:"how many unnecessary contacts make a site lose interest" min:"1" max:"100"`
	Feedback bool   `help:"a contact is unnecessary only if the recipient already knew the rumor; if false (blind), every contact counts"`
	Counter  bool   `help:"lose interest after k unnecessary contacts; if false (coin), with probability 1/k after each one"`
	Lose     bool   `help:"sites lose interest; if false, they spread the rumor forever" alias:"lose-interest"`
	News     string `help:"when a recipient counts as already knowing the rumor: if it had it before this cycle, or before this call (fitted to the paper's tables)" oneof:"cycle call"`
	Clears   bool   `help:"a useful contact resets the counter to 0 (fitted to the paper's tables)" alias:"reset-counter"`

	Forgets bool `mistake:"a site that has lost interest treats the rumor as new when it receives it again" alias:"no-immunity"`
}

// Values of Params.Way.
const (
	push = "push"
	pull = "pull"
)

// byCycle is the value of Params.News with which a site that was infected in the current cycle does not count as already knowing the rumor.
const byCycle = "cycle"

func defaults() Params {
	return Params{Way: push, K: 1, Feedback: true, Counter: true, Lose: true, News: byCycle, Clears: true}
}
