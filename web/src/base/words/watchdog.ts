// Text for a search or a grading that had to be terminated.

export enum Words {
  hung = "The program took too long and was stopped. Look for a handler that does a lot of work, or that sets off many others.",
  noWorker = "A worker could not be started.",
  exited = "The engine has exited.",
}
