package export

import (
	"bytes"
	"strings"
	"testing"

	"thuky/meeting/paper"
)

func TestPartyMasthead_ReplacesTheStates(t *testing.T) {
	d := paper.Document{
		Party: true, Heading: "BIÊN BẢN", Subject: []string{"Họp chi bộ"}, Body: []paper.Block{paper.Text("Nội dung.")},
		Letterhead: paper.Letterhead{Agency: "CHI BỘ 1", Number: "Số 05-BB/CB"},
		Signatures: []paper.Signature{{Authority: "T/M CHI ỦY", Office: "BÍ THƯ", Name: "Lê A"}},
	}
	want := "CHI BỘ 1\n*\n" + paper.PartyName + "\nSố 05-BB/CB\nBIÊN BẢN\nHọp chi bộ\n-----\nNội dung."
	if got := Text(d); !strings.HasPrefix(got, want) {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	var md bytes.Buffer
	if err := Markdown(&md, d); err != nil || !strings.Contains(md.String(), "**T/M CHI ỦY**<br>BÍ THƯ") {
		t.Errorf("only the authority should be bold (%v):\n%s", err, &md)
	}
}
