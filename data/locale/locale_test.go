package locale

import (
	"testing"

	"thuky/meeting/lang"
)

// One reference to Vietnam selects Vietnamese, in any system's notation.
func TestLanguageFromSettings_DetectsVietnam(t *testing.T) {
	for _, c := range []struct {
		name     string
		settings []string
		want     lang.Lang
	}{
		{"nothing known", nil, lang.English},
		{"a bare system", []string{"", "C.UTF-8", "POSIX"}, lang.English},
		{"British", []string{"en_GB.UTF-8", "en_GB:en", "/usr/share/zoneinfo/Europe/London", `XKBLAYOUT="gb"`}, lang.English},
		{"French with the formats of the Virgin Islands", []string{"fr-FR", "en_VI", "en-VI"}, lang.English},
		{"Moldova, Latvia: letters in other words", []string{"ro_MD.UTF-8", "lv_LV", "Europe/Vilnius", "America/Havana", "vie"}, lang.English},

		{"display", []string{"vi_VN.UTF-8"}, lang.Vietnamese},
		{"language alone", []string{"vi"}, lang.Vietnamese},
		{"second language", []string{"en_US:vi"}, lang.Vietnamese},
		{"formats", []string{"en_US.UTF-8", "en_VN"}, lang.Vietnamese},
		{"keyboard", []string{"en_US.UTF-8", `XKBLAYOUT="us,vn"`}, lang.Vietnamese},
		{"time zone", []string{"en_US.UTF-8", "/usr/share/zoneinfo/Asia/Ho_Chi_Minh"}, lang.Vietnamese},
		{"time zone by its old name", []string{"Asia/Saigon"}, lang.Vietnamese},

		{"Windows: region", []string{"en-US", "en-US", "VN", ""}, lang.Vietnamese},
		{"Windows: English with the formats of Vietnam", []string{"en-US", "vi-VN", "US", ""}, lang.Vietnamese},

		{"macOS: languages", []string{"(\n    \"en-US\",\n    \"vi-VN\"\n)\n"}, lang.Vietnamese},
		{"macOS: region", []string{"en_VN\n"}, lang.Vietnamese},
		{"macOS: keyboard", []string{"en_US\n", "(\n        {\n        \"Bundle ID\" = \"com.apple.inputmethod.VietnameseIM\";\n        InputSourceKind = \"Keyboard Input Method\";\n    }\n)"}, lang.Vietnamese},
		{"macOS in English", []string{"(\n    \"en-GB\"\n)\n", "en_GB\n", "(\n        {\n        InputSourceKind = \"Keyboard Layout\";\n        \"KeyboardLayout ID\" = 2;\n        \"KeyboardLayout Name\" = British;\n    }\n)"}, lang.English},
	} {
		if got := languageFromSettings(c.settings); got != c.want {
			t.Errorf("%s: %v", c.name, got)
		}
	}
}

func TestNamesEnglish_UsesFirstVariableThatIsSet(t *testing.T) {
	for _, c := range []struct {
		all, messages, lang string
		want                bool
	}{
		{"", "", "en_US.UTF-8", true},
		{"", "en", "vi_VN.UTF-8", true},
		{"C", "en_GB", "en_GB", false},
		{"", "", "C.UTF-8", false},
		{"", "", "enm_GB", false},
	} {
		t.Setenv("LC_ALL", c.all)
		t.Setenv("LC_MESSAGES", c.messages)
		t.Setenv("LANG", c.lang)
		if got := NamesEnglish(); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}
