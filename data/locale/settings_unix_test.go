//go:build !windows && !darwin

package locale

import (
	"testing"

	"thuky/meeting/lang"
)

func TestLang_ReadsEnvironment(t *testing.T) {
	for _, variable := range []string{"LANG", "LANGUAGE", "LC_ALL", "LC_MESSAGES", "LC_TIME", "TZ"} {
		t.Run(variable, func(t *testing.T) {
			t.Setenv(variable, "vi_VN.UTF-8")
			if Lang() != lang.Vietnamese {
				t.Errorf("%q", systemSettings())
			}
		})
	}
}
