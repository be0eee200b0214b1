package setup

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// CompanyForm returns a form for the address and code with which the minutes
// identify the company.
func CompanyForm(c *ui.Context) dialog.Dialog {
	return documentSettingsForm(c, text.CompanyName, companyQuestions(c.Meeting.HouseStyle.Company)).
		WithSubject(c.T(text.HouseStyleKept))
}

func companyQuestions(company meeting.Company) []documentQuestion {
	return []documentQuestion{
		ui.TextQuestion(text.CompanyHeadOffice, company.HeadOffice, "",
			func(s *documentSettings) *string { return &s.Style.Company.HeadOffice }),
		ui.TextQuestion(text.CompanyCode, company.Code, "",
			func(s *documentSettings) *string { return &s.Style.Company.Code }),
	}
}
