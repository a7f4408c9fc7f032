// Package configfile reads the configuration files of real systems, and translates the keys that an engine models into settings of a
// cluster line. web/docs/users/configuration.md lists the formats and the keys.
//
// [Detect] picks a protocol for some files, and [Read] reports on each of their lines. [Report.Changes] goes the other way, from a
// sandbox's fix to the lines to edit, and [Edit] makes those edits.
//
// Configuration files contain passwords. A [Report] therefore has the value of a key only if an engine models that key, and an [Error]
// never quotes the text.
//
// Each system has a file with a table of the keys that are applied, so that nothing else can be set from a file. A key finds its
// parameter and unit through the engine's aliases, and the table adds the real system's range and default. Keys that are more than a
// rename are translated in the system's combine function.
//
// Other tools hold the same settings in their own formats, such as Compose and Spring Boot. Each format has a reader that follows its
// tool's rules and yields the system's own keys, so the tables apply to it unchanged. unsupported.go names the formats that are refused.
package configfile
