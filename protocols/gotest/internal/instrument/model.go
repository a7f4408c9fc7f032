package instrument

import "go/ast"

// hookModel hooks the Step function of a model of porcupine. Since 2025 porcupine itself is in the module cache, which no overlay reaches.
func (f *File) hookModel() {
	for node := range ast.Preorder(f.syntax) {
		if field, ok := node.(*ast.KeyValueExpr); ok && f.source(field.Key) == "Step" {
			if step, ok := field.Value.(*ast.FuncLit); ok {
				f.insert(step.Body.Lbrace+1, "qlhooks.ModelStep();")
			}
		}
	}
}
