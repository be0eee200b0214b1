package meeting

import (
	"testing"

	"thuky/meeting/lang"
)

func TestParseQuorum(t *testing.T) {
	for typed, want := range map[string]string{
		"5":                "5",
		"5 members":        "5",
		"at least ten":     "10",
		"ít nhất 5 người":  "5",
		"2/3":              "2/3",
		">1/2":             "> 1/2",
		"50%":              "50/100",
		"1/5, at least 10": "1/5, at least 10",
		"One-fifth of the members, but at least 10": "1/5, at least 10",
		"a third": "1/3",
		"một phần năm, tối thiểu 10 thành viên": "1/5, at least 10",
		"quá nửa":                     "> 1/2",
		"quá bán":                     "> 1/2",
		"more than half":              "> 1/2",
		"hai phần ba tổng số ủy viên": "2/3",
		"ba phan tu":                  "3/4",
		"two thirds":                  "2/3",
		"":                            "",
		"0":                           "",
		"-5":                          "",
		"1.5":                         "",
		"3/2":                         "",
		"1/0":                         "",
		"> 5":                         "",
		"1/2 + 1":                     "",
		"một phần hai mươi":           "",
		"1/5 or 10":                   "",
	} {
		r, ok := ParseQuorum(typed)
		if ok != (want != "") || (ok && r.Words()[lang.English] != want) {
			t.Errorf("%q is read as %+v, %v; want %q", typed, r, ok, want)
		}
		for _, written := range r.Words() {
			if again, _ := ParseQuorum(written); ok && again != r {
				t.Errorf("%q is read back as %+v", written, again)
			}
		}
	}
}

func TestQuorumRule_UsesGreaterOfShareAndNumber(t *testing.T) {
	r, _ := ParseQuorum("1/5, at least 10")
	for members, want := range map[int]int{8: 10, 50: 10, 51: 11} {
		if got := r.Of(members, 10); got.Needed != want || got.Met != (want == 10) {
			t.Errorf("of %d members it is %+v", members, got)
		}
	}
}
