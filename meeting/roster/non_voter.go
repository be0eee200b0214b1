package roster

import (
	"slices"
	"strings"

	"thuky/meeting/name"
)

// nonVoterPhrases describe someone who usually has no vote. They are in the form of [name.Letters].
var nonVoterPhrases = []string{
	"dự bị", "du bi", "đvdb", "không biểu quyết", "không có quyền biểu quyết", "quan sát viên", "dự thính",
	"probationer", "probationers", "probationary", "on probation", "observer", "observers",
	"non voting", "nonvoting", "no vote",
}

// namesOfReserveBodies removes the kinds of school and force whose names have "dự bị".
var namesOfReserveBodies = strings.NewReplacer("dự bị đại học", "", "dự bị động viên", "")

// NonVoterPhrase returns the phrase in a position, note or heading that suggests having no vote, such as
// "dự bị" or "observer". It returns "" if there is none. The result decides only whether the secretary is asked.
func NonVoterPhrase(words string) string {
	words = " " + strings.Join(strings.Fields(namesOfReserveBodies.Replace(name.Letters(words))), " ") + " "
	for _, phrase := range nonVoterPhrases {
		if strings.Contains(words, " "+phrase+" ") {
			return phrase
		}
	}
	return ""
}

// IsNonVoterPhrase reports whether phrase, in the form of [name.Letters], is one that [NonVoterPhrase] finds.
func IsNonVoterPhrase(phrase string) bool { return slices.Contains(nonVoterPhrases, phrase) }
