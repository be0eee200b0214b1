// Package data connects the program to everything outside the process, above
// all the stored meeting records.
//
// [Backend] is the interface's single entry point, and [Keeper] is its open
// database. Commands use [OpenSource], [Find], [List], [Restore] and [VerifyIn].
// A [Mirror] keeps a copy of the running meeting on a USB stick.
//
// The work is done in sub-packages. Each of these may import only those listed
// after it:
//
//	live       serves the open database to other processes
//	standby    schedules copies of the running meeting
//	backup     automatic backups, and recovery from damage
//	store      the database: events, drafts and settings in one file
//	archive    one meeting record in a portable file, and its verification
//	pages      reads database pages that may be corrupt
//	place      standard folders, drives and preferences
//	disk       atomic file writes
//	fault      errors and their messages for the user
//	regular    opens regular files only
//
// Packages ballots, table, templates and textfile read users' files, export writes
// documents, and handover packs a meeting for the next secretary. Package attachments
// stores the files that meetings name, and pdfium draws and binds them. Package etcd
// stores records on a cluster, and plugs in through [Places].
//
// This package may import meeting and its own sub-packages except etcd. Nothing
// under data may import tui.
package data
