package dialog

import (
	"cmp"
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// This file lets the secretary's line read and set the choice that goes with it, such as a teller's role.

// choiceLabelled returns the index of the field with choices that has the given label. It returns -1 if there
// is none, or if fm is nil.
func (fm *Form) choiceLabelled(label lang.Text) int {
	if fm == nil {
		return -1
	}
	return slices.IndexFunc(fm.fields, func(fd Field) bool { return fd.Label == label && fd.Choice.Options != nil })
}

// ChosenOption returns the index of the chosen option in the field with the given label. It returns -1 if there
// is no such field, or if fm is nil.
func (fm *Form) ChosenOption(label lang.Text) int {
	if at := fm.choiceLabelled(label); at >= 0 {
		return fm.chosen[at]
	}
	return -1
}

// ProposeOption chooses the option with the given index in the field with the given label. It does nothing
// and reports false if there is no such field, or if the user has been to it.
func (fm *Form) ProposeOption(label lang.Text, option int) bool {
	at := fm.choiceLabelled(label)
	if at < 0 || fm.visited[at] {
		return false
	}

	fm.chosen[at], fm.fields[at].Value = option, fm.fields[at].Choice.Options[option]
	return true
}

// IsSamePerson reports whether two lines for the focused field have the same name, or the same likely completion.
func (fm *Form) IsSamePerson(a, b string) bool {
	matcher, extract := fm.matchers[fm.focus], fm.fields[fm.focus].Names.Extract
	if matcher == nil || extract == nil {
		return false
	}

	nameIn := func(typed string) string {
		m := matcher.match(typed)
		return extract(cmp.Or(m.likely, m.completed, typed))
	}
	return name.Equal(nameIn(a), nameIn(b))
}
