// Package handover writes the open meeting, or a whole minute book, to one file.
package handover
