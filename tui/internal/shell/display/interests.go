package display

import (
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// interestHeadings lists the words by which an agenda item is for declaring interests. The word
// "interest" alone may be a bank's.
var interestHeadings = []string{
	"declaration of interest", "declarations of interest", "declaration of interests", "declarations of interests",
	"disclosure of interest", "disclosures of interest", "disclosure of interests", "disclosures of interests",
	"conflict of interest", "conflicts of interest", "declare interests", "declare any interests",
	"pecuniary interest", "pecuniary interests", "members' interests", "councillors' interests",
	"lợi ích liên quan", "lợi ích có liên quan", "xung đột lợi ích",
}

// interestHint returns the footer's pointer to the command that records an interest, because a typed
// sentence keeps nobody from voting. It returns "" unless the running item is for declaring interests.
func (s *moment) interestHint(c *ui.Context) string {
	if !s.Screens.IsOpen() || s.Screens.IsDevice() || s.Screens.Correction != nil || s.Dialogs.Top() != nil {
		return ""
	}

	it := c.Meeting.RunningItem()
	if it == nil || len(c.Meeting.Units) == 0 {
		return ""
	}

	isForInterests := name.HasPhrase(name.Search, it.Name, interestHeadings...)
	if !isForInterests || (c.VisibleToRoom && c.Meeting.OutermostConfidentialItem(it.ID) != nil) {
		return ""
	}
	return c.T(text.InterestPointer)
}
