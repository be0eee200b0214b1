package prose

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper/document"
)

// This file proposes who signs a document, from people's offices. The forms show
// the proposal, and whatever the secretary enters there replaces it.

// proposeSigner returns the meeting's details with a proposal in each empty field
// about the signer. If the members are people and no head is defined, the chair
// signs under their own office. It reports false if that office is unknown too.
func (w *Writer) proposeSigner() (info meeting.Info, ok bool) {
	info = w.M.Info
	chairs := w.M.SigningChairs()
	noHeadTerm := w.Settings.Persons && name.Equal(info.Head, meeting.WordsOf("", w.Lang()).Head)
	if head := w.inferHeadOffice(); noHeadTerm && head != "" {
		info.Head, info.Deputy = head, "Phó "+head
	}
	if noHeadTerm && name.Normalize(info.Authority+info.Signatory+info.Signer) == "" {
		if len(chairs) == 0 || w.signingPosition(chairs[0].Person) == "" {
			return info, false
		}
		info.Signatory = officeWithoutOrganisation(w.signingPosition(chairs[0].Person), info)
		info.Signer = chairs[0].Person.Name
	}

	deputySigns := name.Equal(officeWithoutOrganisation(info.Signatory, info), "Phó "+info.Head)
	if w.IsVietnamese() && info.Authority == "" && deputySigns {
		info.Authority = "KT." // a deputy always signs in place of the head
	}

	info.Head = officeWithoutOrganisation(info.Head, info)
	_, _, usual := parseSigningAuthority(info)
	info.Signatory = cmp.Or(name.Normalize(info.Signatory), officeWithoutOrganisation(usual, info))

	office := TextOrBlankField(officeWithoutOrganisation(info.Signatory, info))
	if info.Signer == "" && name.Equal(office, info.Head) {
		info.Signer = w.headName()
	}
	if info.Signer == "" && w.Settings.Persons {
		info.Signer = w.officeHolderName(office)
	}
	if w.M.Info.Signer == "" && w.M.IsAway(info.Signer) {
		info.Signer = ""
	}

	if w.M.Info.Signatory == "" && name.Equal(office, w.M.Info.Head) {
		info.Signatory = w.WithTerms(info.Signatory)
	}
	return info, true
}

// withProposedPost returns s with the post that the signer holds outside the
// council, if s is the signature block of a council's chair.
func (w *Writer) withProposedPost(s document.Signature) document.Signature {
	if s.Name != "" && w.MeetingType.IsCouncil && strings.HasSuffix(s.Office, "CHỦ TỊCH HỘI ĐỒNG") {
		s.Post = w.officeOutsideCouncilByName(s.Name)
	}
	return s
}

// ProposedParentSignature returns the signature block of the head of the
// organisation that a council advises. It considers only the chairs, because other
// members may head subordinate organisations.
func (w *Writer) ProposedParentSignature() document.Signature {
	for _, chair := range w.M.OfficersAttending(meeting.Chair) {
		office := officeWithoutOrganisation(w.officeOutsideCouncilByName(chair.Person.Name), w.M.Info)
		if head := leaderOfficePattern().FindStringSubmatch(office); head != nil && head[3] == "" {
			return w.NewSignature(head[2], w.officeHolderName(head[2]))
		}
	}
	return w.NewSignature("Thủ trưởng cơ quan", "")
}

// signingPosition returns the position under which the officer p may sign, or "" if
// none is known. The member list keeps a flat, a ward or a department in the same
// field as a position, and nobody signs as "Flat 201". Text from that list therefore
// counts only where it is known to be a position.
func (w *Writer) signingPosition(p meeting.Person) string {
	position := officeWithoutUnit(p.Office)
	isFromList := slices.ContainsFunc(w.M.Units, func(u *meeting.Unit) bool {
		return name.Equal(u.Sent().Name, p.Name) && name.Equal(u.Sent().Office, p.Office)
	})
	switch {
	case AsClause(position) == "":
		return ""
	case !isFromList, leaderOfficePattern().MatchString(position):
		return position
	case w.M.IsWeighted(), !w.IsVietnamese():
		return ""
	case officeWithoutUnit(", "+position) == "": // a department alone
		return ""
	}
	return position
}

// isCouncilHead reports whether the meeting is a council's and p is its head
// (Chủ tịch), who signs under that title.
func (w *Writer) isCouncilHead(p meeting.Person) bool {
	if !w.MeetingType.IsCouncil || p.Name == "" {
		return false
	}
	return name.Equal(p.Name, cmp.Or(w.headName(), w.officeHolderName(w.M.Info.Head)))
}

// IsHead reports whether the record shows that p is the organisation's head.
func (w *Writer) IsHead(p meeting.Person) bool {
	return p.Name != "" && name.Equal(p.Name, w.headName())
}

// headName returns the name of the organisation's head, or "" if the record
// does not show it. A council is headed by the leader of its parent
// organisation, if that person chaired the meeting.
func (w *Writer) headName() string {
	if heads := w.M.ClusterHeads; heads != nil {
		// If the head is a member organisation, its representative signs.
		for _, u := range w.M.Units {
			if name.Equal(u.Name, heads.Head.Name) && !w.Settings.Persons {
				return u.Sent().Name
			}
		}
		return heads.Head.Name
	}
	for _, o := range w.M.OfficersAttending(meeting.Chair) {
		part := leaderOfficePattern().FindStringSubmatch(name.Normalize(o.Person.Office))
		if w.MeetingType.IsCouncil && part != nil && part[1] == "" && w.officeHolderName(w.M.Info.Head) == "" {
			return o.Person.Name
		}
	}
	if w.Settings.Persons {
		return ""
	}
	if p, ok := w.findUniquePerson(w.isHeadByOffice); ok {
		return p.Name
	}
	return ""
}

// isHeadByOffice reports whether one of p's offices begins with the
// organisation's term for its head, as in "Vụ trưởng, Trưởng Cụm năm 2020".
func (w *Writer) isHeadByOffice(p meeting.Person) bool {
	return slices.ContainsFunc(strings.Split(p.Office, ","), func(office string) bool {
		rest, isHead := strings.CutPrefix(name.Fold(office)+" ", name.Fold(w.M.Info.Head)+" ")
		return isHead && (rest == "" || strings.HasPrefix(rest, "năm ") || strings.HasPrefix(rest, "thi đua "))
	})
}
