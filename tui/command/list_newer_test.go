package command

import (
	"strings"
	"testing"

	"thuky/data/demo"
	"thuky/data/fixture"
)

func TestList_FailsOnRecordOfNewerRelease(t *testing.T) {
	fixture.UseCacheDir(t)
	record, err := demo.Club.Planned()
	fixture.Must(t, err)
	last := record[len(record)-1]
	newer := last
	newer.Kind = "carried-revised/9"
	db := newDatabase(t, append(record[:len(record):len(record)], newer.Seal(last)), 1)

	var stdout, stderr strings.Builder
	status := Run([]string{"list", "--json", "--db", db, "--lang", "en"}, &stdout, &stderr)
	if status == exitOK || !strings.Contains(stderr.String(), "newer") {
		t.Errorf("exit status %d, output %q, error %q", status, stdout.String(), stderr.String())
	}
}
