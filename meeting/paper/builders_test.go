package paper_test

import (
	"slices"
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
	sent := paper.Invitation(h.M)[0].Signatures
	h.CallRoll().Now(signedBy(meeting.HeadSigns))
	if got := paper.Invitation(h.M)[0].Signatures; !slices.Equal(got, sent) || got[0].Office != "THƯ KÝ" {
		t.Errorf("signed by %+v, but it was sent signed by %+v", got, sent)
	}
}
