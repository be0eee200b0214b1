package paper

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// headSignature is that of the cluster's head, or of who signs in the head's place, by the authority that the office
// gave. A name is printed where it is given or, of the head, where the record knows it. Where members are persons and nothing says
// who heads them, who chaired signs, by the office held.
func (w *writer) headSignature() Signature {
	info := w.m.Info
	unknown := name.Equal(info.Head, meeting.WordsOf("", w.Lang()).Head) && name.Clean(info.Authority+info.Signatory+info.Signer) == ""
	if w.words.Persons && unknown {
		if chairs := w.m.With(meeting.Chair); len(chairs) > 0 && clause(chairs[0].Person.Office) != "" {
			return w.signedBy(chairs[0].Person.Office, chairs[0].Person.Name)
		}
		return w.chairSignatures()[0]
	}
	above, prefix, usual := authorityLines(info)
	office := orGap(cmp.Or(name.Clean(info.Signatory), usual))
	signer := info.Signer
	if name.Clean(signer) == "" && name.Equal(office, info.Head) {
		signer = w.headName()
	}
	s := w.signedBy(prefix+office, signer)
	s.Authority = above
	return s
}

// headName is who heads the body, as far as the record knows: among persons also who chaired with that office.
func (w *writer) headName() string {
	if heads := w.m.ClusterHeads; heads != nil {
		for _, u := range w.m.Units { // a unit heads the cluster, and somebody signs for it
			if name.Equal(u.Name, heads.Head.Name) && !w.words.Persons {
				return u.Sent().Name
			}
		}
		return heads.Head.Name
	}
	for _, o := range w.m.With(meeting.Chair) {
		if w.words.Persons && name.Equal(o.Person.Office, w.m.Info.Head) {
			return o.Person.Name
		}
	}
	return ""
}

// authorities are the ways in which somebody signs for others (NĐ 30/2020/NĐ-CP, Phụ lục I): on behalf of a body, in the
// head's place, on the head's orders, authorised by the head.
var authorities = []string{"TM.", "KT.", "TL.", "TUQ."}

// authorityLines are what stands above the office of who signs, in capitals, and what before it: "Q." alone stands in
// the line of the office. Where only the letters were typed, whom they mean is said: the body that issues the paper, or
// the cluster's head. The usual office is that of who signs so as a rule; on orders or authorised, anybody may.
func authorityLines(info meeting.Info) (above, prefix, usual string) {
	typed := capitals(info.Authority)
	letters, whom, _ := strings.Cut(typed, " ")
	letters = strings.TrimSuffix(letters, ".") + "."
	ofHead := whom == "" || name.Equal(whom, info.Head)
	switch {
	case typed == "":
		return "", "", info.Head
	case info.Locale.Lang() != lang.Vietnamese: // in the office's own words
		return name.Clean(info.Authority), "", info.Head
	case letters == "Q." && ofHead:
		return "", "Q. ", info.Head
	case !slices.Contains(authorities, letters):
		return typed, "", ""
	case letters == "TM.":
		return letters + " " + cmp.Or(whom, capitals(issuer(info))), "", info.Head
	case letters == "KT." && ofHead:
		usual = info.Deputy
	}
	return letters + " " + cmp.Or(whom, capitals(info.Head)), "", usual
}
