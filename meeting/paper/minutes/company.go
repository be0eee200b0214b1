package minutes

import (
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// writeCompany writes the company's name, head office and code, which Luật Doanh
// nghiệp 2020, Điều 150(1)(a) requires of shareholders' minutes. Such minutes have
// a blank for a missing detail. Others have only the details that were entered.
func (w *writer) writeCompany() {
	if w.forReading {
		return
	}
	required, company := w.M.MustIdentifyCompany(), w.M.HouseStyle.Company
	write := func(label lang.Text, value string) {
		if required || value != "" {
			w.WriteLabelled(w.Localise(label), prose.AsSentence(prose.TextOrBlankField(value)))
		}
	}
	if required {
		write(lang.Text{"Tên doanh nghiệp", "Company"}, prose.OrganisationName(w.M.Info))
	}
	write(lang.Text{"Địa chỉ trụ sở chính", "Registered office"}, company.HeadOffice)
	write(lang.Text{"Mã số doanh nghiệp", "Company number"}, company.Code)
}
