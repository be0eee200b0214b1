package demo

import (
	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/lang"
)

// settingsEvents returns the event payloads that configure the newly created
// demo meeting m, as a secretary would. In the demo of a conference, they fill
// in the details that official documents need, such as the signers' names. In
// the demo of a club, they remove the list of attachments from the minutes.
func (r Record) settingsEvents(m *meeting.Meeting) []meeting.Body {
	if r == Club {
		// Without the list of attachments, the club's minutes fit on one page.
		omit := meeting.EntryEdit{Key: entrykey.Attachments, Omit: true}
		return []meeting.Body{meeting.MinutesEdited{Entries: []meeting.EntryEdit{omit}}}
	}
	return conferenceSettings[m.Info.Locale.Lang()].eventPayloads(m)
}

// documentSettings holds extra details to print in the documents of the
// conference demo. The demo's stored meeting record lacks them.
type documentSettings struct {
	style  meeting.HouseStyle
	notice string // replaces Info.Notice, to say that the signers are invented
	// criterion is the name of the only criterion in the table of scores.
	criterion string
}

// conferenceSettings holds the settings for each language. The laws are those in
// force in December 2020.
var conferenceSettings = map[lang.Lang]documentSettings{
	lang.Vietnamese: {
		style: meeting.HouseStyle{
			Address: meeting.Comrades, DatedMinutes: true, Decider: "Bộ trưởng",
			LegalBasis: []string{
				"Luật Thi đua, khen thưởng năm 2003, được sửa đổi, bổ sung năm 2005 và năm 2013",
				"Nghị định số 91/2017/NĐ-CP của Chính phủ",
			},
		},
		notice: "Số liệu minh họa: phiếu, điểm, điểm danh, đề cử, báo cáo, phát biểu, giao việc, giờ, nơi họp, " +
			"tên chủ trì và thư ký là giả định.",
		criterion: "Thực hiện nhiệm vụ",
	},
	lang.English: {
		style: meeting.HouseStyle{
			Decider: "the Minister",
			LegalBasis: []string{
				"the Law on Emulation and Commendation of 2003 (as amended in 2005 and 2013)", "Decree 91/2017",
			},
		},
		notice: "Illustrative figures: votes, scores, attendance, nominations, reports, speeches, actions, times, " +
			"place and the names of the chair and the secretary are made up.",
		criterion: "Performance of duties",
	},
}

// signerNames holds the invented names of the officers who sign. Mẫu means "sample".
var signerNames = map[meeting.Role]string{meeting.Chair: "Nguyễn Văn Mẫu", meeting.Secretary: "Trần Thị Mẫu"}

// eventPayloads returns the event payloads that apply s to the new meeting m.
func (s documentSettings) eventPayloads(m *meeting.Meeting) []meeting.Body {
	info := m.Info
	info.Notice, info.Signer = s.notice, signerNames[meeting.Chair]
	bodies := []meeting.Body{m.ChangeInfo(info), meeting.HouseStyleSet{HouseStyle: s.style}}
	for _, o := range m.With(meeting.Chair, meeting.Secretary) {
		o.Person.Name = signerNames[o.Role]
		bodies = append(bodies, meeting.OfficerChanged{Officer: o})
	}
	return append(bodies, s.scorePayloads(m)...)
}

// sampleScores holds an invented score out of 100 for each member, in their order.
var sampleScores = []meeting.Points{
	95_00, 94_50, 97_50, 94_00, 95_50, 97_00, 98_00, 93_50, 96_00, 93_00, 92_50, 96_50, 92_00,
}

// scorePayloads returns the event payloads that fill in the table of scores, which
// the conference adopts and attaches to its minutes.
func (s documentSettings) scorePayloads(m *meeting.Meeting) []meeting.Body {
	criterion := meeting.Criterion{ID: "duties", Name: s.criterion, Max: 100_00}
	var entered meeting.ScoresEntered
	for i, u := range m.Units {
		for _, stage := range []meeting.Stage{meeting.SelfScored, meeting.CrossChecked} {
			entered.Scores = append(entered.Scores, meeting.Score{
				Unit: u.ID, Criterion: criterion.ID, Stage: stage, Points: new(sampleScores[i%len(sampleScores)]),
			})
		}
	}
	return []meeting.Body{meeting.CriteriaSet{Criteria: []meeting.Criterion{criterion}}, entered}
}
