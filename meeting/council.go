package meeting

import (
	"slices"
	"strings"
)

// CouncilType records whether the group that meets is a council (Hội đồng), whose
// documents have their own form. The rest of a meeting's type is in its [Form].
type CouncilType string

// The types of council.
const (
	NoCouncil       CouncilType = "none"
	OrdinaryCouncil CouncilType = "council"
	AwardsCouncil   CouncilType = "awards" // Hội đồng Thi đua - Khen thưởng
)

// MayBeCouncil reports whether the meeting can be a council's. That needs a
// Vietnamese meeting of individuals.
func (i Info) MayBeCouncil() bool { return i.conventions().mayBeCouncil }

// TypeOfCouncil returns the type of council that meets: the stored choice, or else
// a proposal from the organisation's name.
func (i Info) TypeOfCouncil() CouncilType {
	switch {
	case !i.MayBeCouncil():
		return NoCouncil
	case i.Council != "":
		return i.Council
	case !strings.HasPrefix(i.organisationTerms().Kind, "Hội đồng"):
		return NoCouncil
	case hasTitlePrefix(i.Cluster, []string{"hội đồng "}) && hasPhrase(i.Cluster, []string{"khen thưởng"}):
		return AwardsCouncil
	}
	return OrdinaryCouncil
}

// features returns the features that an event needs to store i.
func (i Info) features() []feature {
	return slices.Concat(classifiedFeature.asSliceIf(i.Council != ""), designatedFeature.asSliceIf(i.Submitter != ""))
}
