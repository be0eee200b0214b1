package exporttest

import (
	"slices"
	"sync"

	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// clubMinutes returns the minutes of a British club, with a parent
// organisation, lists, a table of votes, two signatures and recipients.
func clubMinutes() paper.Document {
	votes := document.Table{Caption: "Table 1. Votes for the committee", Columns: []document.Column{
		{Title: "No.", Width: 2, Align: document.Right},
		{Title: "Candidate", Width: 12},
		{Title: "For", Width: 4, Align: document.Right},
		{Title: "Share", Width: 5, Align: document.Right},
		{Title: "Result", Width: 5},
	}}
	for i, name := range []string{
		"Amelia Hart", "Ben Okafor", "Clara Whitfield", "Daniel Price", "Evelyn Shaw", "Frank Doyle", "Grace Lim",
	} {
		n := []string{"8", "7", "7", "6", "5", "4", "3"}[i]
		share := []string{"88.89%", "77.78%", "77.78%", "66.67%", "55.56%", "44.44%", "33.33%"}[i]
		result := "elected"
		if i > 4 {
			result = "not elected"
		}
		votes.Rows = append(votes.Rows, []string{string(rune('1' + i)), name, n, share, result})
	}

	return paper.Document{
		Lang:       lang.English,
		File:       "minutes",
		Draft:      true,
		Letterhead: document.Letterhead{Superior: "RIVERSIDE COMMUNITY ASSOCIATION", Agency: "RIVERSIDE CHESS CLUB"},
		Heading:    "MINUTES",
		Subject:    []string{"Annual General Meeting 2026"},
		Notice:     "The figures in this paper are illustrative.",
		Body: []document.Block{
			document.Paragraph{Runs: []document.Run{{Text: "Began: ", Bold: true}, {Text: "7.30 pm on 3 March 2026."}}},
			document.Paragraph{Runs: []document.Run{{Text: "Place: ", Bold: true}, {Text: "Village Hall, Mill Lane."}}},
			document.Heading{Level: 1, Text: "Attendance:"},
			document.Dash("Members: 12 in all; present 10; apologies 2 (Henry Moss and Joan Lee); " +
				"absent without apologies 0. " +
				"The quorum is at least 1/3: 4 of 12. There was a quorum throughout;"),
			document.Dash("In attendance: Councillor Ruth Adeyemi."),
			document.Heading{Level: 1, Text: "Proceedings:"},
			document.Heading{Level: 2, Text: "1. Minutes of the previous meeting"},
			document.Text("The minutes of 4 March 2025 were approved as a correct record and signed by the Chair."),
			document.Heading{Level: 2, Text: "2. Accounts"},
			document.Text("RESOLVED: That the accounts for 2025 be approved. " +
				"Proposed by Amelia Hart, seconded by Ben Okafor. Carried, 9 for, none against, 1 abstaining."),
			document.Heading{Level: 2, Text: "3. Elections"},
			document.Heading{Level: 3, Text: "a) Committee"},
			document.Text("Seven candidates stood for five seats. The vote was by secret ballot. " +
				"Papers issued 10; returned 10; valid 9; invalid 1."),
			votes,
			document.Text("The meeting closed at 8.25 pm on 3 March 2026."),
		},
		Signatures: []document.Signature{
			{Office: "SECRETARY", Hint: "(Signature and full name)", Name: "Grace Lim"},
			{Office: "CHAIR", Hint: "(Signature and full name)"},
		},
		Receivers: []string{"All members", "Riverside Community Association", "File"},
	}
}

// boardLetter returns a letter from an American board, on Letter paper.
func boardLetter() paper.Document {
	return paper.Document{
		Lang: lang.English, Letter: true, File: "proposal",
		Letterhead: document.Letterhead{
			Agency:    "LAKESIDE ASSOCIATION, BOARD OF DIRECTORS",
			Number:    "No. 5/2026",
			PlaceDate: "Lakeside, March 10, 2026",
		},
		Heading: "PROPOSAL", Subject: []string{"Proposal of the Community Service Award for 2026"},
		Body: []document.Block{
			document.Paragraph{Center: true, Runs: []document.Run{{Text: "To: The Council of Associations"}}},
			document.Text("On the votes taken on March 10, 2026, the Board proposes the Community Service Award " +
				"for three members, " +
				"whose work over the past year has kept the library open in the evenings and at weekends."),
			document.Dash("Amelia Hart;"), document.Dash("Ben Okafor;"), document.Dash("Clara Whitfield."),
		},
		Signatures: []document.Signature{{Office: "PRESIDENT", Name: "Daniel Price"}},
		Receivers:  []string{"The Council of Associations", "File"},
	}
}

// EnglishScores returns a wide table on a landscape page.
func EnglishScores() paper.Document {
	t := document.Table{
		Columns: []document.Column{{Title: "No.", Width: 2, Align: document.Right}, {Title: "Member", Width: 12}},
	}
	for _, s := range []string{"Standard", "Own score", "Checked", "Bonus", "Deducted", "Total", "Rank"} {
		t.Columns = append(t.Columns, document.Column{Title: s, Width: 4, Align: document.Right})
	}
	t.Rows = [][]string{
		{"1", "Northgate Branch", "1,000", "982.5", "975", "10", "-2.5", "982.5", "1"},
		{"2", "Southbank Branch", "1,000", "975.25", "960", "0", "0", "960", "2"},
	}
	return paper.Document{
		Lang: lang.English, File: "scores", Landscape: true, Heading: "TABLE OF SCORES", Subject: []string{"2026"},
		Letterhead: document.Letterhead{Agency: "RIVERSIDE COMMUNITY ASSOCIATION"}, Body: []document.Block{t},
		Signatures: []document.Signature{{Office: "SECRETARY"}, {Office: "HEAD TELLER"}, {Office: "CHAIR"}},
	}
}

// englishBallots returns one printed page of ballot papers.
func englishBallots() paper.Document {
	t := document.Table{
		Tall: 3,
		Columns: []document.Column{
			{Title: "Candidate", Width: 9}, {Title: "For", Width: 3}, {Title: "Against", Width: 3},
		},
	}
	t.Rows = [][]string{{"Amelia Hart", "", ""}, {"Ben Okafor", "", ""}}
	title := document.Paragraph{Runs: []document.Run{{Text: "BALLOT PAPER", Bold: true}}, Center: true}
	return paper.Document{
		Lang: lang.English, File: "ballot-paper", Name: "Ballot paper", Unpaged: true,
		Body: []document.Block{document.Sheet{Across: 2, Down: 2, Paper: []document.Block{title, t}}},
	}
}

// EnglishMeeting returns the finished English demo meeting, with the
// conventions of country.
func EnglishMeeting(country meeting.Language) *meeting.Meeting {
	m := Must(meeting.Fold(Must(demo.Conference(lang.English).Finished())))
	m.Info.Locale.Language = country
	return m
}

// EnglishDocuments returns the English samples and the documents of the English
// demo, on both A4 and Letter paper. It includes the American demo only with
// -long.
var EnglishDocuments = sync.OnceValue(func() []paper.Document {
	var documents []paper.Document
	for _, country := range []meeting.Language{meeting.Britain, meeting.America} {
		for _, d := range []paper.Document{clubMinutes(), boardLetter(), EnglishScores(), englishBallots()} {
			d.Letter = country == meeting.America
			documents = append(documents, d)
		}
		if country == meeting.America && !*fixture.Long {
			continue
		}
		m := EnglishMeeting(country)
		for _, k := range paper.Kinds() {
			built := k.Build(m)
			documents = append(documents, built[:min(2, len(built))]...) // further extracts look alike
		}
	}
	return slices.Clip(documents)
})
