package command

import (
	"cmp"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"thuky/meeting/lang"
)

// choicesAnnotation is the key of the flag annotation that lists the values
// which the flag accepts.
const choicesAnnotation = "one of"

// setFlagChoices declares the values that a flag accepts, and adds them to the
// flag's help and to shell completion. checkFlagChoices rejects any other
// value. The exception is a flag that takes a list, which the code that uses it
// must validate.
func setFlagChoices(c *cobra.Command, flag string, values []string) {
	f, separator := c.Flag(flag), ","
	if _, isList := f.Value.(pflag.SliceValue); !isList {
		f.Annotations, separator = map[string][]string{choicesAnnotation: values}, ", "
	}
	f.Usage += ": " + strings.Join(values, separator)
	// Registration fails only if the flag does not exist.
	_ = c.RegisterFlagCompletionFunc(flag, completeFrom(func() []string { return values }))
}

// checkFlagChoices returns a usage error if a flag has a value that
// setFlagChoices did not declare. It also rejects an unknown language in
// THUKY_LANG, unless --lang overrides it.
func checkFlagChoices(c *cobra.Command, _ []string) (err error) {
	if code := os.Getenv(langEnvVar); code != "" && !c.Flags().Changed("lang") && !slices.Contains(lang.Codes(), code) {
		return unknownValueError(langEnvVar, code, lang.Codes())
	}
	c.Flags().Visit(func(f *pflag.Flag) {
		if values := f.Annotations[choicesAnnotation]; values != nil && !slices.Contains(values, f.Value.String()) {
			err = cmp.Or(err, unknownValueError("--"+f.Name, f.Value.String(), values))
		}
	})
	return err
}
