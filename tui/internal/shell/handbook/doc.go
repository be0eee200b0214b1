// Package handbook turns the manual into pages of the help.
package handbook
