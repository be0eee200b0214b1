package paper_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
)

func TestInvitation_KeepsSignersOnceTheMeetingHasBegun(t *testing.T) {
	signedBy := func(who meeting.Signers) meeting.Body {
		return meeting.HouseStyleSet{HouseStyle: meeting.HouseStyle{}.WithSigners("invitation", who)}
	}
	h := papertest.NewMeeting(t).Now(signedBy(meeting.SecretarySigns))
	sent := paper.KindNamed("invitation").Build(h.M)[0].Signatures
	h.CallRoll().Now(signedBy(meeting.HeadSigns))
	if got := paper.KindNamed("invitation").Build(h.M)[0].Signatures; !slices.Equal(got, sent) ||
		got[0].Office != "THƯ KÝ" {
		t.Errorf("signed by %+v, but it was sent signed by %+v", got, sent)
	}
}

func TestInvitation_TakesOnlyCorrectionsMadeAfterClose(t *testing.T) {
	for _, hasClosedSession := range []bool{false, true} {
		h := papertest.NewMeeting(t)
		h.CallRoll()
		if hasClosedSession {
			h.Now(meeting.ConfidentialitySet{Item: h.M.Items[2].ID, Confidential: true})
		}
		info := h.M.Info
		info.Place = "Sân thượng"
		h.Now(h.M.ChangeInfo(info)).Now(meeting.Closed{Draft: true})
		info.City = "Phố Mẫu"
		h.Now(h.M.ChangeInfo(info))
		got := fmt.Sprint(paper.KindNamed("invitation").Build(h.M))
		if strings.Contains(got, info.Place) || !strings.Contains(got, info.City) {
			t.Errorf("closed session %v: want the planned place and the corrected town in\n%s", hasClosedSession, got)
		}
	}
}
