// Package mapreduce models MapReduce, Google's framework for batch processing on large clusters and the design on which Hadoop is based. A
// master splits a job into map and reduce tasks and assigns them to workers. The job here is a word count. This is a model of the 2004
// paper and does not run Google's code.
//
// # Guarantees
//
// The output matches a sequential run on one machine, however many workers fail (section 3.3). If the master restarts, the
// job is aborted, as in the paper.
//
// # What is modeled
//
// Worker failures. The master detects failures by pinging workers. Map output is stored on the worker's local disk and is lost when the
// worker fails, so its completed map tasks are re-executed. Reduce output is stored in GFS and survives.
//
// Backup tasks. A straggler can delay the whole job. Near the end of each phase, the master schedules backup executions of the tasks that
// are still in progress and uses whichever finishes first (section 3.6). Hadoop calls this speculative execution.
//
// Atomic commit of output. A reduce task writes a temporary file and atomically renames it. If two executions of a task both finish,
// exactly one complete output file remains.
//
// # Our design choices
//
//   - The paper doesn't name its messages. Ours are named after the steps that it describes: Assign, Completed, Fetch, Partition, Rename
//     and Ping.
//   - The paper doesn't say who re-executes a lost map task when every worker is running a reduce task that waits for it. Here the master
//     preempts one of the reduce tasks.
//
// # Simplifications
//
//   - An input split is sent with its task, and a file's contents are sent with the rename.
//   - A reduce task fetches only from map tasks that produced data for it. A job can therefore have thousands of empty tasks, which only
//     take time.
//   - Reduce tasks start after all map tasks complete. In the paper, the shuffle overlaps with the map phase.
//   - Master checkpoints, combiners, data locality and skipping bad records are not modeled.
//   - A finished job whose output is missing words counts as one lost write, also after later jobs. Only the last job can count as a
//     duplicate write, if it counts a word too often. Stale reads are not counted.
//
// # Injectable bugs
//
//   - writes-in-place: a reduce task writes directly to its output file instead of renaming a temporary file.
//   - keeps-lost-maps: the master doesn't re-execute a failed worker's completed map tasks.
//   - adds-outputs: if a map task runs twice, the output of both executions is counted.
//
// # Sources
//
// Dean and Ghemawat, "MapReduce: Simplified Data Processing on Large Clusters" (OSDI 2004).
package mapreduce
