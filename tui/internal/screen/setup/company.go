package setup

import (
	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// CompanyForm returns a form for the address and code with which the minutes
// identify the company. It starts at the code if only that is missing.
func CompanyForm(c *ui.Context) dialog.Dialog {
	company := c.Meeting.HouseStyle.Company
	questions := companyQuestions(company)
	if company.HeadOffice != "" && company.Code == "" {
		questions = startingAt(text.CompanyCodeField, questions)
	}
	return documentSettingsForm(c, text.CompanyName, questions).WithSubject(c.T(text.HouseStyleKept))
}

func companyQuestions(company meeting.Company) []documentQuestion {
	return []documentQuestion{
		ui.TextQuestion(text.CompanyHeadOffice, company.HeadOffice, "",
			func(s *documentSettings) *string { return &s.Style.Company.HeadOffice }).
			WithID(text.CompanyHeadOfficeField),
		ui.TextQuestion(text.CompanyCode, company.Code, "",
			func(s *documentSettings) *string { return &s.Style.Company.Code }).WithID(text.CompanyCodeField),
	}
}
