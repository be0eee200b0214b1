package dialog

import (
	"errors"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// FieldError says which field of a form an error is about, counted from 0.
type FieldError struct {
	Field int
	Err   error
}

func (e *FieldError) Error() string { return e.Err.Error() }

// Unwrap gives what is wrong.
func (e *FieldError) Unwrap() error { return e.Err }

// fault is what is wrong with a form.
type fault struct {
	said    string
	missing lang.Text // the name of the field it is about, where nothing stands in that
}

func (x fault) in(f widget.Frame) string {
	if x.missing == (lang.Text{}) {
		return x.said
	}
	return f.T(text.FieldMissing, f.T(x.missing), x.said)
}

// refuse says what is wrong, and goes to where it is.
func (fm *Form) refuse(err error) {
	if _, ok := errors.AsType[*FieldError](err); !ok {
		if at := fm.about(err); at >= 0 {
			err = &FieldError{at, err}
		}
	}
	if at, ok := errors.AsType[*FieldError](err); ok && at.Field < len(fm.fields) {
		fm.to(at.Field)
	} else if len(fm.fields) == 1 { // it can be about no other
		fm.to(0)
	}
	fm.why, fm.fresh, fm.asked = fm.fault(err), false, fm.fresh
}

func (fm *Form) fault(err error) fault {
	x := fault{said: fm.explain(err)}
	if at, ok := errors.AsType[*FieldError](err); ok && len(fm.fields) > 1 && at.Field < len(fm.fields) && fm.values()[at.Field] == "" {
		x.missing = fm.fields[at.Field].Label
	}
	return x
}

// about finds the field that an error is about: one whose value it quotes, or where something is missing, the empty one
// that it would not be said of if something stood there. It is -1 where there is none.
func (fm *Form) about(err error) int {
	values := fm.values()
	refusal, _ := errors.AsType[*meeting.Refusal](err)
	if refusal == nil {
		return -1
	}
	for _, detail := range refusal.Details {
		quoted, ok := detail.(string)
		if at := slices.IndexFunc(values, func(v string) bool { return ok && name.Equal(v, quoted) }); at >= 0 {
			return at
		}
	}
	if !slices.ContainsFunc([]error{meeting.ErrEmpty, meeting.ErrReason, meeting.ErrWitness}, func(why error) bool { return errors.Is(err, why) }) {
		return -1
	}
	const something = "1" // a name, a number and a text alike
	said, other := fm.explain(err), -1
	for i, v := range values {
		if v != "" || fm.inputs[i] == nil || fm.fields[i].Unasked {
			continue
		}
		values[i] = something
		_, now := fm.submit(values)
		values[i] = ""
		switch {
		case now == nil:
			return i
		case other < 0 && fm.explain(now) != said: // there is more that is missing
			other = i
		}
	}
	return other
}
