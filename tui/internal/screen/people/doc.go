// Package people provides the form fields and look-ups for members and persons
// that several screens share. [NameField] and its variants complete names, and
// [PersonQuestions] asks for a whole person.
//
// It may import [thuky/tui/internal/screen/ui], but no other screen package.
//
// Its tests are in tui/internal/story/procedure/name_*_test.go.
package people
