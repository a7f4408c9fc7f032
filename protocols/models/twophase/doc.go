// Package twophase models two-phase commit (2PC), the standard protocol for committing a transaction atomically across several databases.
// PostgreSQL's PREPARE TRANSACTION is one implementation of the participant's side. The model has a coordinator, participants that store
// bank accounts, and clients that read balances and start transfers. The coordinator and participants keep write-ahead logs.
//
// # Guarantees
//
//   - Atomicity: a transaction commits at all of its participants or at none (conditions AC1 to AC3 in Bernstein et al.), so money is
//     conserved. This holds despite lost, duplicated and delayed messages, and despite crashes, as long as nodes keep their disks.
//   - Progress is not guaranteed. A participant that has voted yes and cannot reach a node that knows the decision must wait, holding its
//     locks. This is blocking, and no commit protocol can avoid it if links can fail (Bernstein et al., 7.3).
//
// # What is modeled
//
// Voting. A transaction transfers an amount from one account to one or more others. The coordinator sends Prepare. If a participant's
// accounts exist, are unlocked and have enough funds, it locks them, logs a prepared record and votes yes. Otherwise it votes no.
// Transactions never wait for locks, so they cannot deadlock.
//
// Commit. If every vote is yes, the coordinator logs a commit record, which is the commit point. It resends Commit until every participant
// has sent Ack, then logs an end record and forgets the transaction. Without failures this takes 4N messages for N participants.
//
// Presumed abort. After a no vote or a timeout, the coordinator sends Abort and forgets the transaction without logging anything. If asked
// about a transaction that is not in its log, it replies that the transaction aborted.
//
// Cooperative termination. An in-doubt participant that times out asks the coordinator and the other participants, which are listed in
// Prepare. A node that knows the decision returns it. A participant that has not voted logs an abort record, so that it can never vote yes,
// and replies with Abort. One that is also in doubt cannot help.
//
// Starting at a participant. With initiator=participant, the first participant starts the transaction by sending its vote, and there are no
// Acks. This takes 3N−1 messages, at two costs. A late or duplicate vote could start the transaction again, so the coordinator must log
// aborts too. And without Acks no node knows when a decision can be forgotten, so memory use grows.
//
// Recovery. Log records hold new balances instead of changes, so replaying them is idempotent. Checkpoints periodically replace the log. A
// participant remembers decisions until a Prepare tells it that all earlier transactions have finished (Prepare.Oldest), and then
// recognizes their messages as stale.
//
// Clients. The command begin starts a transaction directly at the coordinator. With transfer, a client sends the request and retries until
// it learns the outcome. The coordinator persists each client's latest request, so that a retry never runs twice unless its disk is lost.
//
// Reads and closed accounts. A client's read waits while an in-doubt transaction holds the account's lock, which shows the cost of
// blocking. An empty account can be closed, after which its participant votes no on any transaction that uses it.
//
// # Simplifications
//
//   - There is no execution phase: Prepare carries the transaction's updates.
//   - Read-only votes, trees of coordinators and lock waits are not modeled. A heuristic decision (see Decisions) is never reconciled.
//   - The coordinator learns about a participant added during a run only when it next starts.
//
// # Audit
//
// The metric lost-writes counts every transaction that was acknowledged before one of its participants restarted without a disk. For other
// losses it is a lower bound, because it compares totals and losses can cancel out. Duplicate writes and stale reads are not counted:
// records hold absolute balances, and reads wait for locks.
//
// # Plain cards
//
// With plain=true, the stage words payments between n2.alice and n3.bob for a newcomer. A run with other nodes or accounts, with
// opens=participant or with forgets-decision keeps the usual stage.
//
// # Injectable bugs
//
//   - gives-up: a participant that voted yes aborts unilaterally when it times out.
//   - guesses-commit: a participant that voted yes commits unilaterally when it times out.
//   - forgets-decision: the coordinator does not log its decision, so after a crash it presumes that a committed transaction aborted.
//
// # Decisions
//
// A person can decide in a node's place, in "Play a node" or with an action such as "decide n2 doubt abort about=t1". The subject is
// always the transaction's name. A participant has two decisions:
//
//   - vote (yes, no), on a new Prepare. No is always safe. Yes is unsafe if an account is missing, locked or too low: a participant that
//     cannot apply the change when Commit arrives has to abort.
//   - doubt (wait, ask, abort, commit), when it times out in doubt. The protocol asks. Aborting or committing alone, known as a heuristic
//     decision, is unsafe.
//
// The coordinator has four:
//
//   - all-yes (commit, abort), on the last yes vote. The protocol commits, but both are safe.
//   - one-no (commit, abort), on a no vote. Commit is unsafe.
//   - missing-vote (wait, commit, abort), on the vote timeout. The protocol aborts. Commit is unsafe.
//   - recovery (commit, abort), when it restarts with an unfinished commit in its log. Abort is unsafe.
//
// The invariants promise and validity only restate these rules. An unsafe choice waives the one that it breaks, so the run goes on until
// the balances or the outcomes disagree.
//
// # Sources
//
//   - Gray, Notes on Data Base Operating Systems, 1978.
//   - Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems, 1987, chapter 7; 7.4 for cooperative
//     termination.
//   - Mohan, Lindsay and Obermarck, Transaction Management in the R* Distributed Database Management System, 1986, section 3, for presumed
//     abort.
//   - Gray and Lamport, Consensus on Transaction Commit, ACM TODS 31, 2006, section 3, for the variant with 3N−1 messages.
package twophase
