// Package procedure holds the stories that test the course of a meeting: its
// set-up, members, attendance, agenda and speakers, the next step (F4), closing
// it and preparing the next one. It has no code of its own. Package story
// explains how to write a story.
package procedure
