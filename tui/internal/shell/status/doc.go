// Package status holds the message and the notice that the footer shows.
package status
