package export

import (
	"fmt"
	"slices"
)

// Font sizes in points that differ in the Party's documents (Hướng dẫn
// 05-HD/VPTW).
const (
	sizePartyName      = 15
	sizePartyPlaceDate = 14
)

// The marks that the Party's documents have in place of rules.
const (
	partyAgencyMark  = "*"
	partySubjectMark = "-----"
)

// party is the layout of the Party's documents. The Party's name replaces that
// of the state and its motto. The signer's office is not bold, and the heading
// of the recipients is underlined.
var party = communistPartyTypography(vietnamese)

// communistPartyTypography returns t with the paragraph styles that documents of the
// Communist Party of Vietnam use.
func communistPartyTypography(t typography) typography {
	t.isParty = true
	t.customStyles = slices.Concat(mapSlice(t.customStyles, communistPartyStyle), []style{
		{id: styleMark, name: "Dấu phân cách", align: "center", keepNext: true},
		{
			id: stylePlainOffice, name: "Chức vụ người ký (Đảng)", size: sizeOffice, align: "center", before: 6,
			keepNext: true,
		},
	})
	t.css += fmt.Sprintf(`.ruled::after, .agency::after { content: none; }
.ruled { margin-bottom: 0; }
.nation { width: fit-content; border-bottom: .75pt solid; font-size: %dpt; }
.place { font-size: %dpt; }
article p.mark, article p.plain-office { margin: 0; text-indent: 0; text-align: center; }
article > p.mark { margin-bottom: 12pt; }
article p.to { font-weight: normal; font-style: normal; text-decoration: underline; }
`, sizePartyName, sizePartyPlaceDate)
	return t
}

// communistPartyStyle returns the paragraph style s as documents of the Communist Party
// of Vietnam use it.
func communistPartyStyle(s style) style {
	switch s.id {
	case styleNation:
		s.name, s.size = "Tiêu đề", sizePartyName
	case stylePlaceDate:
		s.size = sizePartyPlaceDate
	case styleRecipientsHeading:
		s.bold, s.italic, s.underlined = false, false, true
	}
	return s
}
