// Package backup makes the backups of a database that are made by themselves, beside it and in a second place, and finds in them and
// in the file itself what there is to go on from when the database is damaged. It reaches the database only
// through store, and knows no other machine.
package backup
