package table

import (
	"errors"
	"strings"
	"testing"
)

func TestDecodeText_DropsStrayControlCharacters(t *testing.T) {
	for raw, want := range map[string]string{
		"1. Pond survey\n\x01 The warden reports\n": "1. Pond survey\n The warden reports\n",
		"\x02Khai mạc\tChủ tọa\r\n":                 "Khai mạc\tChủ tọa\r\n",
		strings.Repeat("a", 19) + "\x01":            strings.Repeat("a", 19),
	} {
		if got, err := DecodeText([]byte(raw)); got != want || err != nil {
			t.Errorf("%q gives %q, %v", raw, got, err)
		}
	}
}

func TestDecodeText_RefusesBinaryData(t *testing.T) {
	words := strings.Repeat("Pond survey ", 9)
	for _, raw := range []string{
		"\x01\x02\x03\x04ab\x05\x06", strings.Repeat("a", 18) + "\x01", words + "\x00\x01", words + "\xff\x01",
	} {
		if got, err := DecodeText([]byte(raw)); !errors.Is(err, ErrNotText) {
			t.Errorf("%q gives %q, %v", raw, got, err)
		}
	}
}
