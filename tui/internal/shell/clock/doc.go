// Package clock tells the time of the open meeting.
package clock
