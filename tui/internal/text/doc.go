// Package text holds every text of the user interface, in Vietnamese and English
// side by side.
//
// Most of the package is variables of type [lang.Text], in one file per screen.
// A [Command] holds all the words of one command.
// [Explain] turns an error into a sentence for the user. Functions such as
// [FormatDate] write dates, times and numbers in a meeting's locale.
//
// The package may import meeting and its subpackages. Of the UI packages it may
// import only those under parse.
package text
