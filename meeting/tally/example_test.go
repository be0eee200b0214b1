package tally_test

import (
	"fmt"
	"log"

	"thuky/meeting/tally"
)

// Three candidates for two seats: five papers are counted one by one.
func Example() {
	rule := tally.Default(tally.Returned) // more than half of the papers returned
	rule.Quota, rule.Marks = 2, 2         // two seats, at most two names on a paper
	count, err := tally.New("Committee", rule, tally.Heads{Issued: new(5)}, []string{"Ann", "Ben", "Cara"})
	if err != nil {
		log.Fatal(err)
	}
	const x, o = tally.Agree, tally.None
	for i, marks := range []tally.Marks{{x, x, o}, {x, o, x}, {x, x, o}, {o, x, o}, {x, x, x}} {
		invalid, err := count.Add(tally.Paper{Serial: fmt.Sprint(i + 1), Marks: marks})
		if err != nil || invalid != "" {
			fmt.Println("paper", i+1, "is invalid:", invalid, err)
		}
	}
	v := count.Verdict()
	for _, n := range v.Names {
		fmt.Println(n.Name, n.Agree, "of", n.Base, "needs", n.Needed, n.Passes)
	}
	fmt.Println(v.Status, v.Elected)
	// Output:
	// paper 5 is invalid: over-marked <nil>
	// Ann 3 of 5 needs 3 true
	// Ben 3 of 5 needs 3 true
	// Cara 1 of 5 needs 3 false
	// decided [Ann Ben]
}

// A special resolution needs three quarters of the votes cast. Hands were counted: 9 for, 3 against, 4 abstained.
func ExampleOfTotals() {
	rule := tally.Default(tally.Cast)
	rule.Threshold, rule.Strict = tally.Fraction{Num: 3, Den: 4}, false // at least; strict: more than
	totals := tally.Totals{Returned: 16, Valid: 16, Names: []tally.Votes{{Agree: 9, Disagree: 3, None: 4}}}
	v, err := tally.OfTotals("Rules", rule, tally.Heads{}, []string{"That the new rules be adopted"}, totals)
	if err != nil {
		log.Fatal(err)
	}
	n := v.Names[0]
	fmt.Println(n.Agree, "of", n.Base, "needs", n.Needed, n.Passes)
	// Output: 9 of 12 needs 9 true
}
