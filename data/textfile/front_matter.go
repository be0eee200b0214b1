package textfile

import (
	"strings"

	"thuky/meeting/lazy"
)

var (
	// frontMatterPattern matches a block between rules at the start of a text. Its groups are the
	// content of YAML and of TOML.
	frontMatterPattern = lazy.Regexp(
		`\A\s*(?:---[ \t]*\n((?s:.*?))\n(?:---|\.\.\.)|\+\+\+[ \t]*\n((?s:.*?))\n\+\+\+)[ \t]*(?:\n|\z)`)

	// settingPattern matches a line of YAML that has a key.
	settingPattern = lazy.Regexp(`^["']?[\pL\pM\d_][\pL\pM\d_ .-]{0,40}["']?:`)
)

// frontMatter returns the settings that site generators and editors put before a page of Markdown,
// or "" if there are none. Text between two rules is not such a block.
func frontMatter(markdown string) string {
	match := frontMatterPattern().FindStringSubmatch(markdown)
	if match == nil {
		return ""
	}
	hasSetting := match[2] != ""
	for line := range strings.Lines(match[1]) {
		isSetting := settingPattern().MatchString(line)
		if !isSetting && !strings.ContainsAny(line[:1], " \t\n#-]}") {
			return ""
		}
		hasSetting = hasSetting || isSetting
	}
	if !hasSetting {
		return ""
	}
	return match[0]
}
