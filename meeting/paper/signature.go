package paper

import (
	"thuky/meeting"
	"thuky/meeting/name"
)

// signature is room for one of the officers, under a phrase; nobody known by the office alone has a name printed.
func (w *writer) signature(office string, o meeting.Officer) Signature {
	return w.signedBy(w.phrase(office), o.Person.Name)
}

// signedBy is a signatory's place. How to sign is said where the name is left to be written and, in English, where only the
// date is.
func (w *writer) signedBy(office, signer string) Signature {
	s := Signature{Office: name.Clean(office), Name: name.Clean(signer)}
	if name.Equal(s.Name, s.Office) { // known by the office alone
		s.Name = ""
	}
	if w.vietnamese() {
		s.Office = capitals(office)
	} else {
		s.Hint = "(Signature and date)"
	}
	if s.Name == "" {
		s.Hint = w.phrase("signatures.hint")
	}
	return s
}

// signatures are those of Mẫu 1.9: the secretary on the left, the chair on the right. English minutes are signed by the
// chair and the secretary, American ones by the secretary alone.
func (w *writer) signatures() []Signature {
	secretary := w.secretarySignature()
	switch {
	case w.American():
		return []Signature{secretary}
	case w.vietnamese():
		return append([]Signature{secretary}, w.chairSignatures()...)
	case w.words.Persons: // when the next meeting has approved them
		return w.chairSignatures()
	}
	return append(w.chairSignatures(), secretary)
}

// secretarySignature is that of the first secretary. Where none is named the room is printed all the same.
func (w *writer) secretarySignature() Signature {
	var secretary meeting.Officer
	if all := w.m.With(meeting.Secretary); len(all) > 0 {
		secretary = all[0]
	}
	return w.signature("signatures.secretary", secretary)
}

// chairSignatures are those of the chair, or of two, side by side; of more, the first signs on behalf of all (TM.,
// NĐ 30/2020/NĐ-CP, Phụ lục I).
func (w *writer) chairSignatures() []Signature {
	switch chairs := w.m.With(meeting.Chair); len(chairs) {
	case 0:
		return []Signature{w.signature("signatures.chair", meeting.Officer{})}
	case 1:
		return []Signature{w.signature("signatures.chair", chairs[0])}
	case 2:
		return []Signature{w.signature("signatures.chair", chairs[0]), w.signature("signatures.chair", chairs[1])}
	default:
		return []Signature{w.signature("signatures.chairs", chairs[0])}
	}
}
