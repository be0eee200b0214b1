package command

import (
	"path/filepath"
	"testing"
)

func TestNew_LeavesOnlySeatsOfSampleToBeConfirmed(t *testing.T) {
	for _, c := range []struct {
		heading string
		flags   []string
		want    bool
	}{
		{"Bình xét Cờ thi đua của Bộ", nil, true},
		{"Bầu Ban Chấp hành", []string{"--kind", "dai-hoi"}, true},
		{"Bình xét 01 Cờ thi đua của Bộ", nil, false},
		{"Bình xét Cờ thi đua (01 đơn vị)", nil, false},
		{"Bình xét Cờ thi đua", []string{"--seats", "Cờ thi đua=1"}, false},
	} {
		agenda := programmeFile(t, "1. Khai mạc\n2. "+c.heading)
		m := createdByCommand(t, filepath.Join(t.TempDir(), "a.db"), append(c.flags, "--agenda", agenda)...)
		if got := m.HasSampleSeats(m.Elections[0]); got != c.want {
			t.Errorf("under %q with %q, HasSampleSeats is %v", c.heading, c.flags, got)
		}
	}
}
