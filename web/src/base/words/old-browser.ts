// Text for browsers that are too old to run figures.

export enum Words {
  tooOld = "This browser is too old to run the simulations. They need at least Safari or iOS 16.4, Firefox 121 or Chrome 111.",
}
