// Package classes stores classes: a name, a term, a roster and one code. A class's meetings are ordinary rooms, and its homework is
// ordinary assignments. The teacher's browser judges and grades; this package only keeps the results.
//
// A class is a set of documents in the journal's coursework bucket, whose owner is "class-" and its ID:
//
//	class         the name, the dates, the code, the hash of the teacher's key, and the meeting in progress
//	student.R     a row: a name that was entered on one device, and whether it is admitted; R is derived from that device's key
//	key.K         the row of the key with the hash K, if that row joined by an assignment's link or got a new key
//	merges        which rows are one student, which keys were lost, and which deleted rows a room may still have
//	meeting.M     its topics, times and attendance; M is its room's ID
//	column.M.N    the results of one poll, round or challenge, by row, compressed with gzip
//	homework.H    says that assignment H belongs to the class, and changes with its grades
//	grade.R.H     the teacher's comments, and the released grade
//	regrade.R.H   says that the store lost that grade, until it is released again
//
// Work, answers and grades belong to rows, and are combined when they are read. A merge is therefore one write, which moves nothing and
// can be undone. A student takes their ID from the row that the others were merged into. Their latest on-time submission counts.
//
// For example, Ben joins on his laptop and later on his phone, which makes two rows, R1 and R2. The teacher merges R2 into R1, and
// the document merges records just that. Ben is now the student R1 on both devices, with the poll answers and the homework of both
// rows. After unmerge, each row has its own again. Where both rows have a cell in a column, [Results] has both, and the gradebook
// decides which counts.
//
// A comment belongs to one submission, which it names by its hash, or stands alone. It stays when that submission is replaced. A release
// shows a student all of their comments, and a grade only if they have handed something in.
//
// A class can also be made with one assignment, by that package's request create. Students can then join by the assignment's link too,
// with a name that no one else has entered there, while the class is open.
//
// Each change of a class or its homework is one transaction that holds the class's lock, so any number of servers can share a class.
// Rooms are notified afterward. If a crash comes first, the sweep has them forget a deleted student.
//
// # Requests
//
// Each is a POST of JSON to /rooms/classes/VERB, and is refused as package wire describes. Teachers and students send {"id","key"}.
// Times are milliseconds since 1970.
//
//	VERB          from      also sends                  gets
//	create        anyone    name termEnds access        [Created]. access is the site's access key, if it has one
//	join          anyone    code name key               [Status]. The student's browser chooses the key
//	status        student                               [Status]
//	home          student                               [Home]
//	enter         either    meeting (teacher only)      a room's pass and its page, by default for the meeting in progress
//	roster        teacher                               [Roster]
//	overview      teacher                               [Overview]
//	change        teacher   name termEnds deletes open  [Roster]
//	new-code      teacher                               [Roster]. Every key stays valid
//	delete        teacher                               {}
//	admit         teacher   student                     [Roster]
//	refuse        teacher   student                     [Roster]
//	hand-ins      teacher   student                     [HandIns]
//	merge         teacher   student into lost           [Roster]. With lost, the keys that into had until now stop working
//	unmerge       teacher   student                     [Roster]
//	rename        teacher   student name                [Roster]
//	remove        teacher   student                     [Roster]
//	idle-joins    teacher   since until                 [Idle]
//	undo-joins    teacher   since until                 [Roster], with joining closed
//	results       teacher   meeting                     [Results]
//	save-column   teacher   meeting index column        {}
//	save-meeting  teacher   meeting columns headline    {}, if that many columns are stored
//	assign        teacher   work due                    [Homework]
//	reviews       teacher   homework                    a [Review] by student
//	comment       teacher   homework student comment    {}. It can also send the sha256 of the submission that it is about
//	release       teacher   homework scores             {}
//
// POST /rooms starts a meeting. All requests but create and new-code can be repeated without further effect.
//
// # Privacy
//
// The code reveals the class's name, and lets someone join while joining is open or else ask to. The response never depends on whether
// the name is taken. Someone who is waiting or refused learns nothing more. A student reads only their own work and released grades,
// and until the deadline only the score and the comment: explanations and replays contain answers and secret seeds. A room's log can't be
// erased, so it gets only a short name, such as "Ben O.".
package classes
