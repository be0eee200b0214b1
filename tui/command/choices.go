package command

import (
	"cmp"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"thuky/data"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// oneOf annotates a flag with the values of which it takes one.
const oneOf = "one of"

// choices lets a flag take one of a few values, or a list of them: its help names them, and the Tab key completes them.
func choices(c *cobra.Command, flag string, values []string) {
	f, sign := c.Flag(flag), ","
	if _, list := f.Value.(pflag.SliceValue); !list { // what is done with a list refuses other values itself
		f.Annotations, sign = map[string][]string{oneOf: values}, ", "
	}
	f.Usage += ": " + strings.Join(values, sign)
	_ = c.RegisterFlagCompletionFunc(flag, offer(func() []string { return values })) // it fails for a flag that there is not
}

// checkChoices says that a flag was given a value that it does not take, or that THUKY_LANG has none of --lang.
func checkChoices(c *cobra.Command, _ []string) (err error) {
	if code := os.Getenv(variable); code != "" && !c.Flags().Changed("lang") && !slices.Contains(lang.Codes(), code) {
		return unknownValue(variable, code, lang.Codes())
	}
	c.Flags().Visit(func(f *pflag.Flag) {
		if values := f.Annotations[oneOf]; values != nil && !slices.Contains(values, f.Value.String()) {
			err = cmp.Or(err, unknownValue("--"+f.Name, f.Value.String(), values))
		}
	})
	return err
}

// takesMeeting says what the argument of a command stands for, which may also be a file, and completes it.
func (p *program) takesMeeting(c *cobra.Command) {
	c.Long += "\n" + p.word(lang.Text{
		"HỘI-NGHỊ là phần đầu của mã, năm, hoặc một chữ trong tên; chỉ có một hội nghị thì không cần ghi.",
		"MEETING is the beginning of an id, a year, or a word of the title; it may be left out where there is only one.",
	})
	c.ValidArgsFunction = func(c *cobra.Command, args []string, begun string) ([]string, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		offered, _ := offer(p.meetings)(c, args, begun)
		return offered, cobra.ShellCompDirectiveDefault
	}
}

// meetings are offered to complete a command: each id with its title. What is wrong with the database is not said there.
func (p *program) meetings() (offered []string) {
	_ = p.source(func(from data.Source) error {
		list, err := data.List(from)
		for _, s := range list {
			offered = append(offered, s.ID+"\t"+name.Normalize(s.Title))
		}
		return err
	})
	return offered
}

// offer completes a word by one of several, or a list of them by the next.
func offer(known func() []string) cobra.CompletionFunc {
	return func(_ *cobra.Command, _ []string, begun string) ([]string, cobra.ShellCompDirective) {
		before := begun[:strings.LastIndex(begun, ",")+1]
		var offered []string
		for _, word := range known() {
			offered = append(offered, before+word)
		}
		return offered, cobra.ShellCompDirectiveNoFileComp
	}
}
