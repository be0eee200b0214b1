package minutes

import (
	"reflect"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
)

func TestLetterheadFieldNames_CoverEveryField(t *testing.T) {
	fields := reflect.TypeFor[meeting.Letterhead]()
	for field := range fields.Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if letterheadFieldNames[name] == (lang.Text{}) {
			t.Errorf("%s has no display name", name)
		}
	}
	if len(letterheadFieldNames) != fields.NumField() {
		t.Errorf("%d words for %d fields", len(letterheadFieldNames), fields.NumField())
	}
}
