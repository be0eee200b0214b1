package meeting

import (
	"cmp"
	"strings"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// NoneChosen is stored in a text field to decline the proposal that would apply
// if the field were empty.
const NoneChosen = "-"

// chosenOr returns the stored text, or proposed if nothing is stored. It returns
// "" for [NoneChosen].
func chosenOr(stored, proposed string) string {
	if stored == NoneChosen {
		return ""
	}
	return cmp.Or(stored, proposed)
}

// awardsCouncilPattern matches the name of an awards council. Its group is the
// organisation that the council advises, if the name includes it.
var awardsCouncilPattern = lazy.Regexp(`^(?i:hội đồng .*khen thưởng)(?: (\p{Lu}.+)|.*)`)

// DeciderOf proposes to whom the addressee of an award proposal passes it for a
// decision. It returns "" unless the addressee is an awards council, which only
// advises.
func DeciderOf(addressee string) string {
	if awardsCouncilPattern().MatchString(name.Normalize(addressee)) {
		return "cấp có thẩm quyền"
	}
	return ""
}

// AwardDecider returns who decides on the award proposal after its addressee: the
// stored choice, or else the proposal of [DeciderOf]. It returns "" if the
// addressee decides.
func (m *Meeting) AwardDecider() string {
	return chosenOr(m.HouseStyle.Decider, DeciderOf(m.Info.Addressee))
}

// AwardSubmitter returns the organisation that submits a council's award proposal:
// the stored choice, or else a proposal. It returns "" if the group that meets
// submits the document itself.
func (i Info) AwardSubmitter() string {
	if i.TypeOfCouncil() == NoCouncil {
		return ""
	}
	return chosenOr(i.Submitter, i.proposedSubmitter())
}

// proposedSubmitter returns the organisation that a council advises, judging by the
// letterhead. It returns "" if the letterhead names a signer.
func (i Info) proposedSubmitter() string {
	if i.Authority+i.Signatory+i.Signer != "" {
		return ""
	}
	parent := awardsCouncilPattern().ReplaceAllString(name.Normalize(cmp.Or(i.Agency, i.Cluster)), "$1")
	if strings.HasPrefix(name.Fold(parent), "hội đồng") {
		return ""
	}
	return parent
}
