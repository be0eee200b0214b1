// Package backup makes automatic backups of a database, and helps the user to
// recover if the database is damaged.
//
// A [Keeper] wraps an open store. It writes rotating backups to a folder next
// to the database ([Folder]) and to an optional second backup location, such as
// a USB stick ([Choose], [Locate]). The API calls that location the "second
// place". [Newest] finds the latest valid backup, and [Rescue] salvages a
// damaged file.
//
// The package reaches the database only through package store, and knows
// nothing about other machines. It may import packages under meeting, and
// archive, disk, fault, place, regular and store under data.
package backup
