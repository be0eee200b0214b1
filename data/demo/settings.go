package demo

import (
	"fmt"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// WithSettings returns a copy of the events of the demo r, with added events for
// the settings that a secretary would choose before the meeting. Every demo
// gets concise minutes, and the conference gets all that its documents need to
// be sent. The stored demos lack those events, and a stored record is never
// rewritten. The given events must start with the meeting's creation.
func (r Record) WithSettings(events []meeting.Event) ([]meeting.Event, error) {
	m, err := meeting.Fold(events[:1])
	if err != nil {
		return nil, fmt.Errorf("demo: %w", err)
	}
	bodies := []meeting.Body{meeting.MinutesStyleSet{Style: meeting.ConciseMinutes, Initial: true}}
	if r != Club {
		bodies = append(bodies, conferenceSettings[m.Info.Locale.Lang()].bodies(m)...)
	}
	created := events[0]
	settings, err := meeting.Continue(events[:1], bodies, created.At, created.Seat)
	if err != nil {
		return nil, fmt.Errorf("demo: %w", err)
	}
	record := append([]meeting.Event{created}, settings...)
	for _, e := range events[1:] {
		record = append(record, e.Seal(record[len(record)-1]))
	}
	return record, nil
}

// documentSettings holds the details that the documents of the conference need
// and its stored record lacks.
type documentSettings struct {
	style  meeting.HouseStyle
	notice string // replaces Info.Notice, to say that the signers are invented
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
		notice: "Số liệu minh họa: phiếu, điểm, điểm danh, đề cử, phát biểu, giờ, nơi họp, tên chủ trì và thư ký " +
			"là giả định.",
	},
	lang.English: {
		style: meeting.HouseStyle{
			Decider: "the Minister",
			LegalBasis: []string{
				"the Law on Emulation and Commendation of 2003 (as amended in 2005 and 2013)", "Decree 91/2017",
			},
		},
		notice: "Illustrative figures: votes, scores, attendance, nominations, speeches, times, place and the names " +
			"of the chair and the secretary are made up.",
	},
}

// signerNames holds the invented names of the officers who sign. Mẫu means "sample".
var signerNames = map[meeting.Role]string{meeting.Chair: "Nguyễn Văn Mẫu", meeting.Secretary: "Trần Thị Mẫu"}

// bodies returns the event payloads that apply s to the new meeting m.
func (s documentSettings) bodies(m *meeting.Meeting) []meeting.Body {
	info := m.Info
	info.Notice, info.Signer = s.notice, signerNames[meeting.Chair]
	bodies := []meeting.Body{m.ChangeInfo(info), meeting.HouseStyleSet{HouseStyle: s.style}}
	for _, o := range m.With(meeting.Chair, meeting.Secretary) {
		o.Person.Name = signerNames[o.Role]
		bodies = append(bodies, meeting.OfficerChanged{Officer: o})
	}
	return bodies
}
