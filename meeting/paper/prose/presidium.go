package prose

import (
	"strings"

	"thuky/meeting"
)

// soleOfficers says which roles at a congress have at most one holder. The terms of a congress speak of
// a presidium and a secretariat, but one person is neither.
type soleOfficers struct{ chair, secretary bool }

func soleOfficersOf(m *meeting.Meeting) soleOfficers {
	if !m.Info.Settings.Congress() {
		return soleOfficers{}
	}

	// The documents of the Party's congresses are signed for the presidium, however small.
	isParty := m.HouseStyle.Masthead == meeting.PartyMasthead
	return soleOfficers{
		chair: len(m.With(meeting.Chair)) <= 1 && !isParty, secretary: len(m.With(meeting.Secretary)) <= 1,
	}
}

var (
	soleChairTerms     = strings.NewReplacer("TM. ĐOÀN CHỦ TỊCH", "CHỦ TỌA", "Đoàn Chủ tịch", "Chủ tọa")
	soleSecretaryTerms = strings.NewReplacer("TM. ĐOÀN THƯ KÝ", "THƯ KÝ", "Đoàn Thư ký", "Thư ký")
)

// rename returns template with the title of each sole officer in place of the name of a group.
func (s soleOfficers) rename(template string) string {
	if s.chair {
		template = soleChairTerms.Replace(template)
	}
	if s.secretary {
		template = soleSecretaryTerms.Replace(template)
	}
	return template
}
