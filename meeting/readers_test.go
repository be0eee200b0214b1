package meeting_test

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/name"
	"thuky/meeting/search"
	"thuky/meeting/slice"
)

func init() {
	meeting.DueSteps = func(m *meeting.Meeting) []meeting.DueStep {
		return slice.Map(due.Steps(m), func(s due.Step) meeting.DueStep {
			return meeting.DueStep{
				Duty: string(s.Duty), Item: s.Item, Election: s.Election, Round: s.Round, Speech: s.Speech,
				Motion: s.Motion, Another: s.Another, Leaves: s.Leaves(), Resumes: due.ItemToResume(m, s),
			}
		})
	}

	meeting.Find = func(m *meeting.Meeting, query string) []meeting.Found {
		query = name.Search(query)
		found := slices.DeleteFunc(search.Findings(m), func(f search.Finding) bool { return f.Rank(query) < 0 })
		slices.SortStableFunc(found, func(a, b search.Finding) int { return cmp.Compare(a.Rank(query), b.Rank(query)) })
		return slice.Map(found, func(f search.Finding) meeting.Found {
			return meeting.Found{
				Kind: string(f.Kind), Name: f.Name, About: f.About, ID: f.ID, Year: f.Year, Outcome: f.Outcome,
			}
		})
	}
}
