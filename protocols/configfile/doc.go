// Package configfile reads the configuration files of real systems, and translates the keys that an engine models into settings of a
// cluster line.
//
// Configuration files contain passwords. A [Report] therefore has the value of a key only if an engine models that key.
package configfile
