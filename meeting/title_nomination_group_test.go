package meeting

import (
	"errors"
	"fmt"
	"strings"
	"testing"
)

func TestNomineesGrouped_KeepsGroupsTogether(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	for _, id := range []ID{"a", "b", "c", "d"} {
		r.do(Nominated{"flag", NewNominee{ID: id, Name: string(id)}})
	}
	for _, step := range []struct {
		group    string
		nominees []ID
		want     string
	}{
		{"X", []ID{"d", "b"}, "bX dX a c"},
		{"Y", []ID{"c"}, "bX dX cY a"},
		{"Y", []ID{"a", "d"}, "bX dY aY c"},
		{"x", nil, "dY aY b c"},
	} {
		r.do(NomineesGrouped{"flag", NomineeGroup{Name: step.group}, step.nominees})
		var got []string
		for _, n := range r.m.Title("flag").Nominees {
			got = append(got, fmt.Sprint(n.Name, n.Group.Name))
		}
		if strings.Join(got, " ") != step.want {
			t.Errorf("after setting %s to %v: %v, want %s", step.group, step.nominees, got, step.want)
		}
	}
	for want, b := range map[error]NomineesGrouped{
		ErrNoChange: {"flag", NomineeGroup{Name: "Z"}, nil},
		ErrEmpty:    {"flag", NomineeGroup{Name: " "}, []ID{"a"}},
		ErrUnknown:  {"flag", NomineeGroup{Name: "Z"}, []ID{"e"}},
	} {
		if err := b.check(r.m, r.m.Info.Start); !errors.Is(err, want) {
			t.Errorf("%+v: error %v, want %v", b, err, want)
		}
	}
}
