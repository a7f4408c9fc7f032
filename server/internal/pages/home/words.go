package home

// The story. Only its third step names the protocol.
const (
	lede      = "Big services run on many computers, and any of them can fail. See what that does to a bank transfer, in one minute."
	shortLede = "Any computer can fail. See what that does to a bank transfer, in one minute."

	firstTitle = "Alice pays Bob $100"
	firstText  = "They use different banks, so a third computer, the coordinator, asks both if they are ready. Both say yes, it says “Go ahead”, " +
		"and the money moves."
	secondTitle = "She pays him again"
	secondText  = "Both banks say yes, which they can’t take back, and lock the accounts. " +
		"What if the coordinator dies before it tells them its decision?"
	thirdTitle = "See what happens to the money"

	crashedTitle = "You crash the coordinator"
	stuckTitle   = "The money is stuck"
	stuckText    = "The banks can’t pay, in case a yes came too late and the coordinator called it off. " +
		"They can’t cancel, in case it decided to go ahead. Only it knows."
	stuckMoral = "Nothing is lost, but both accounts stay locked until the coordinator is back. You have found the weak spot of"

	repairedTitle = "The money moves again"
	repairedText  = "The coordinator had saved its decision on disk. It reads it and says “Go ahead”. The banks pay, " +
		"and unlock the accounts."
	repairedMoral = "No dollar was lost or paid twice, but everyone had to wait for one computer. That is the price of"
	protocolName  = "two-phase commit"

	crashLabel   = "Crash the coordinator"
	restartLabel = "Restart it"
	rewindLabel  = "Rewind"
	againLabel   = "Watch again"
	pauseLabel   = "Pause"
	playLabel    = "Play"

	loadingNote = "Loading the simulation…"
	playingNote = "A live simulation"
	pausedNote  = "A live simulation, paused for you"
	noScript    = "The simulation needs JavaScript, which is turned off."
)

// The ways on from the story.
const (
	knownLead   = "Know this one? Try"
	knownOr     = "or"
	knownAny    = "any of %d systems"
	lessonWay   = "Learn why, and what to do about it"
	lessonNote  = "The lesson on two-phase commit, %d min"
	inviteWay   = "Invite a friend"
	inviteNote  = "One link. You crash things, they repair them."
	sandboxWay  = "Break it another way"
	sandboxNote = "Crash a bank, or cut the network"
	systemsWay  = "Try another system"
	systemsNote = "Raft, a saga, Kafka and many more"
)

// The four uses, and the row of systems.
const (
	learnTitle    = "Learn"
	learnText     = "%d short lessons, from the first timeout to Raft and Paxos. Predict what will happen, run it, then break it yourself."
	learnStart    = "Start lesson 1"
	learnNext     = "Continue: %s"
	learnQuestion = "Who replaces a crashed leader?"
	learnOldest   = "The oldest server"
	learnMajority = "The first to win a majority"
	learnNobody   = "Nobody, until it restarts"

	shareTitle      = "Share or teach"
	shareText       = "Send one link, and everyone drives the same system. A whole class can join from their phones, with no accounts."
	shareLink       = "Run a class"
	staticShareText = "Send a link to any moment of a run. Rooms, in which a whole class drives one system, need the Quorumlab server."
	staticShareLink = "How to teach with it"
	shareYou        = "You crashed n1"
	shareSecond     = "Guest 2 sent a write"
	shareThird      = "Guest 3 is playing n4"

	embedTitle = "Embed"
	embedText  = "Put a live figure in your blog, your slides or your team’s docs. It takes two lines of HTML."
	embedLink  = "Get the snippet"

	testTitle   = "Test your code"
	testText    = "Run your own Go service under crashes and network partitions, in an ordinary test. Replay any failure, step by step."
	testLink    = "Write a first test"
	testFinding = "order 29 was charged twice"
	testSetUp   = "In your Go module, run this with Quorumlab’s Git URL or a clone’s path. " +
		"It adds a nested module with a passing test, and leaves your go.mod alone."
	testSave = "This shop retries a charge that times out. Save it as simtests/shop/shop_test.go, and run the tests again. " +
		"They try 100 seeds, and find the double charge."
	testMore = "Read the full guide"

	systemsTitle = "Systems"
	canvasLink   = "Design your own"
)
